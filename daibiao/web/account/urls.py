"""The addresses under which everybody looks after their own account."""

from __future__ import annotations

from django.urls import path

from daibiao.web.account import factor, notices, pages, password

urlpatterns = [
    path("", pages.show_account, name="account"),
    path("notices/", notices.show_inbox, name="notices"),
    path("identity/", pages.switch_identity, name="identity"),
    path("logins/end/", pages.end_login, name="end-login"),
    path("password/", password.change_own_password, name="own-password"),
    path("factor/", factor.set_up_second_factor, name="factor"),
    path("factor/codes/", factor.renew_recovery_codes, name="factor-codes"),
    path("factor/stop/", factor.disable_second_factor, name="factor-stop"),
]

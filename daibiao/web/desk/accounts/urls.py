"""URLs of account management."""

from __future__ import annotations

from django.urls import path

from daibiao.web.desk.accounts import codes, views

urlpatterns = [
    path("", views.accounts, name="accounts"),
    path("new/", views.new, name="new-account"),
    path("codes/", codes.codes, name="entry-codes"),
    path("<int:account>/code/", codes.one_code, name="entry-code"),
    path("<int:account>/end/", codes.end, name="end-device"),
    path("<int:account>/", views.show_account, name="one-account"),
    path("<int:account>/password/", views.password, name="account-password"),
    path("<int:account>/identities/", views.add_identity, name="add-identity"),
    path("<int:account>/identities/revoke/", views.take_identity, name="revoke-identity"),
    path("<int:account>/<str:verb>/", views.act, name="account-act"),
]

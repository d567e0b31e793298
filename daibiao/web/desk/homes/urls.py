"""The addresses of the homes: all of them, one with its checks, its rota and its boards."""

from __future__ import annotations

from django.urls import path

from daibiao.web.desk.homes import boards, checks, closing, code, rota, views

urlpatterns = [
    path("", views.list_homes, name="homes"),
    path("codes/", boards.print_door_codes, name="homes-codes"),
    path("<int:home>/", views.show_home, name="one-home"),
    path("<int:home>/check/", checks.check_home_standard, name="home-check"),
    path("<int:home>/rota/", rota.plan_rota, name="home-rota"),
    path("<int:home>/rota/swap/", rota.swap_duties, name="home-swap"),
    path("<int:home>/rota/notice/", rota.download_rota_notice, name="home-notice"),
    path("<int:home>/board/", boards.show_board, name="home-board"),
    path("<int:home>/board/picture/", boards.preview_board, name="home-board-picture"),
    path("<int:home>/board/print/", boards.download_board, name="home-board-print"),
    path("<int:home>/board/hang/", boards.mark_board_hung, name="home-board-hang"),
    path("<int:home>/code/", code.replace_qr_code, name="home-code"),
    path("<int:home>/code/print/", code.print_code, name="home-code-print"),
    path("<int:home>/close/", closing.close_or_merge_home, name="home-close"),
]

"""URLs of the deputies' homes: list, detail, inspection, rota and boards."""

from django.urls import path

from daibiao.ops.home_sets import SETS
from daibiao.web.desk.binder import views as binder
from daibiao.web.desk.homes import all_inspections, boards, downloads, inspection, rota, views

JOB = {"job": SETS}
BACK = {"back": "homes-inspection"}

urlpatterns = [
    path("", views.list_homes, name="homes"),
    path("codes/", boards.print_door_codes, name="homes-codes"),
    path("inspection/", all_inspections.list_inspections, name="homes-inspection"),
    path("inspection/progress/", binder.show_progress, JOB, name="homes-sets-progress"),
    path("inspection/end/", binder.cancel_binding, JOB | BACK, name="homes-sets-end"),
    path("inspection/file/", binder.download_binding, JOB, name="homes-sets-file"),
    path("<int:home>/", views.show_home, name="one-home"),
    path("<int:home>/inspection/", inspection.show_inspection, name="home-inspection"),
    path("<int:home>/inspection/set/", downloads.download_set, name="home-set"),
    path("<int:home>/book/", downloads.download_book, name="home-book"),
    path("<int:home>/rules/", boards.adopt_rules, name="home-rules"),
    path("<int:home>/rota/", rota.plan_rota, name="home-rota"),
    path("<int:home>/rota/swap/", rota.swap_duties, name="home-swap"),
    path("<int:home>/rota/notice/", rota.download_rota_notice, name="home-notice"),
    path("<int:home>/board/picture/", downloads.preview_board, name="home-board-picture"),
    path("<int:home>/board/proof/", downloads.show_proof, name="home-board-proof"),
    path("<int:home>/board/texts/", downloads.download_wall_texts, name="home-board-texts"),
    path("<int:home>/board/hang/", boards.mark_boards_hung, name="home-board-hang"),
    path("<int:home>/code/", boards.replace_qr_code, name="home-code"),
    path("<int:home>/code/print/", boards.print_code, name="home-code-print"),
    path("<int:home>/close/", views.close_or_merge_home, name="home-close"),
]

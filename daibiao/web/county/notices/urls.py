"""URLs of the county's notices to its towns."""

from django.urls import path

from daibiao.web.county.notices import views

urlpatterns = [
    path("", views.list_notices, name="county-notices"),
    path("new/", views.create_notice, name="county-notice-new"),
    path("<int:pk>/", views.show_notice, name="county-notice"),
    path("<int:pk>/remind/", views.remind_towns, name="county-notice-remind"),
    path("<int:pk>/files/<int:file>/", views.download_enclosure, name="county-notice-file"),
    path(
        "<int:pk>/returned/<slug:town>/",
        views.download_returned_table,
        name="county-notice-returned",
    ),
    path("<int:pk>/total/", views.download_total, name="county-notice-total"),
    path("<int:pk>/drop/", views.drop_lists, name="county-notice-drop"),
    path("<int:pk>/review/", views.review_returned_table, name="county-notice-review"),
    path("<int:pk>/told/", views.mark_notified, name="county-notice-told"),
]

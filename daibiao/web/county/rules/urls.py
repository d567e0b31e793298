"""URLs of the rules that the county sets for its towns."""

from django.urls import path

from daibiao.web.county.rules import form_links, views

urlpatterns = [
    path("", views.list_rules, name="county-rules"),
    path("templates/<int:pk>/drop/", views.delete_template, name="county-template-drop"),
    path("templates/<int:pk>/links/", form_links.link_form, name="county-template-links"),
    path("checklist/", views.edit_checklist, name="county-checklist"),
    path("words/", views.share_vocabulary, name="county-words"),
    path("numbers/<str:parameter>/", views.edit_parameter, name="county-number"),
    path("standards/new/", views.edit_standard, name="county-standard-new"),
    path("standards/<int:pk>/", views.edit_standard, name="county-standard"),
    path("standards/<int:pk>/drop/", views.delete_standard, name="county-standard-drop"),
]

"""A queued task is stored by its path, so the paths of all apps' tasks follow their packages."""

from typing import Any

from django.db import migrations

MOVED = {
    "daibiao.exchange.tasks.look": "daibiao.office.importing.tasks.look",
    "daibiao.exchange.tasks.preview_file": "daibiao.office.importing.tasks.preview_file",
    "daibiao.exchange.tasks.write": "daibiao.office.importing.tasks.write",
    "daibiao.messages.tasks.deliver": "daibiao.core.notifications.tasks.deliver",
    "daibiao.model_service.tasks.answer": "daibiao.core.model_service.tasks.answer",
    "daibiao.reports.tasks.answer_reading": "daibiao.papers.reports.tasks.answer_reading",
}


def rename_tasks(apps: Any, schema_editor: Any) -> None:
    tasks = apps.get_model("django_tasks_database", "DBTaskResult").objects
    for old, new in MOVED.items():
        tasks.using(schema_editor.connection.alias).filter(task_path=old).update(task_path=new)


class Migration(migrations.Migration):
    dependencies = [
        ("exchange", "0016_list_and_drop_known_headings"),
        ("django_tasks_database", "0021_conditional_partial_index_ordering"),
    ]
    operations = [migrations.RunPython(rename_tasks, migrations.RunPython.noop)]

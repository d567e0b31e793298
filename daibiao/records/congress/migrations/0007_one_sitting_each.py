"""Gives each stored session one sitting, and rejoins project names that were cut at a bracket."""

from __future__ import annotations

from typing import Any

from django.db import migrations

MAX_NAME = 100

def add_sittings(apps: Any, editor: Any) -> None:
    def rows(model: str) -> Any:
        return apps.get_model("congress", model).objects.using(editor.connection.alias)

    # A session without an agenda gets its sittings with its first item.
    items = rows("AgendaItem").filter(event__kind="session", sitting=None)
    hours = dict(rows("Sitting").values_list("event", "begins_at"))
    for event in sorted(set(items.values_list("event", flat=True))):
        sitting = rows("SessionSitting").create(event_id=event, name="全体会议", begins_at=hours.get(event))
        items.filter(event=event).update(sitting=sitting)
    for row in rows("Candidate").filter(item__deciding="projects", row=None).exclude(proposed_by=""):
        name = f"{row.name}（{row.proposed_by}）"
        if len(name) <= MAX_NAME and not rows("Candidate").filter(item=row.item_id, name=name).exists():
            rows("Candidate").filter(pk=row.pk).update(name=name, proposed_by="")

class Migration(migrations.Migration):
    dependencies = [("congress", "0006_sittings_papers_posts_budget")]
    operations = [migrations.RunPython(add_sittings, migrations.RunPython.noop)]

"""Give each stored promise the round in which it was made."""

from typing import Any

from django.db import migrations


def fill_in_rounds(apps: Any, schema_editor: Any) -> None:
    """The audit log tells which promises were added after a round was opened."""
    promises = apps.get_model("matters", "Commitment").objects
    log = apps.get_model("audit", "Entry").objects.filter(last=None).order_by("pk")
    for later in apps.get_model("matters", "Round").objects.order_by("number"):
        opened = log.filter(table="matters.Round", row=later.pk).first()
        own = list(promises.filter(suggestion=later.suggestion_id).order_by("pk"))
        for promise in own:
            added = log.filter(table="matters.Commitment", row=promise.pk).first()
            if opened and added:
                is_of_round = added.pk > opened.pk
            else:  # a joined town's log has other keys; only a reply of class B or C promises
                is_of_round = later.result_class in {"B", "C"} and promise == own[-1]
            if is_of_round:
                promises.filter(pk=promise.pk).update(round=later.number)


class Migration(migrations.Migration):
    dependencies = [("matters", "0029_round_of_a_promise")]

    operations = [migrations.RunPython(fill_in_rounds, migrations.RunPython.noop)]

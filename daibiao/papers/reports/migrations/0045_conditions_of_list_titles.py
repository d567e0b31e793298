"""Give a list the condition that its title named; it was stored with a value that no row has."""

from typing import Any

from django.db import migrations

# By register and column, the one value that the column has.
VALUES = {
    ("suggestions", "concluded"): "concluded",
    ("livelihood-projects", "candidate"): "candidates",
    ("livelihood-projects", "chosen"): "chosen",
}


def with_known_values(settings: dict[str, Any]) -> dict[str, Any]:
    conditions = {
        key: [value] if (value := VALUES.get((settings["register_slug"], key))) else values
        for key, values in settings.get("conditions", {}).items()
    }
    return settings | {"conditions": conditions} if conditions else settings


def mend_conditions(apps: Any, schema_editor: Any) -> None:
    rows = apps.get_model("reports", "Report")._default_manager.using(
        schema_editor.connection.alias
    )
    for key, lists in rows.exclude(lists=[]).values_list("pk", "lists"):
        if (mended := [*map(with_known_values, lists)]) != lists:
            rows.filter(pk=key).update(lists=mended)


class Migration(migrations.Migration):
    dependencies = [("reports", "0044_meanings_without_rows")]

    operations = [migrations.RunPython(mend_conditions, migrations.RunPython.noop)]

"""Keep of each remembered choice only what it counts, and not the rows that one paper meant.

Nobody recorded whether its paper was signed, so it is only offered until a signed one repeats it.
"""

import re

from django.apps.registry import Apps
from django.db import migrations, models
from django.db.backends.base.schema import BaseDatabaseSchemaEditor

_CONDITION = re.compile(r"@(?!(?:sum|distinct|as|against)=)[a-z0-9_]+=.*?(?=@|\+[a-z_]+\.|$)")
_SHARE = "@against=share_of."
# Figures that are the rows of one occasion: the words that name it, and the figure of all rows.
_OF_AN_OCCASION = {
    "opinions.at_reception": ("接待", "opinions.received"),
    "suggestions.in_session": ("会上|会议|人代会|大会|会期", "suggestions.received"),
    "suggestions.intersession": ("闭会|平时", "suggestions.received"),
}


def measure_of(code: str, phrase: str) -> str:
    """Return the code without its conditions; "" for a share that is then one of itself."""
    sides = [
        "+".join(dict.fromkeys(_CONDITION.sub("", side).split("+"))) for side in code.split(_SHARE)
    ]
    if len(set(sides)) < len(sides):
        return ""
    measure = _SHARE.join(sides)
    words, whole = _OF_AN_OCCASION.get(measure, ("", measure))
    return measure if re.search(words, phrase) else whole


def drop_rows(apps: Apps, schema_editor: BaseDatabaseSchemaEditor | None) -> None:
    meanings = apps.get_model("reports", "Meaning").objects
    for key, code, phrase in list(meanings.values_list("pk", "code", "phrase")):
        measure = measure_of(code, phrase)
        if not measure:
            meanings.filter(pk=key).delete()
        elif measure != code:
            meanings.filter(pk=key).update(code=measure)


class Migration(migrations.Migration):
    dependencies = [("reports", "0043_notes_of_sentences")]

    operations = [
        migrations.AddField(
            model_name="meaning",
            name="is_signed",
            field=models.BooleanField(db_default=False, default=False, verbose_name="出自定稿"),
        ),
        migrations.RunPython(drop_rows, migrations.RunPython.noop),
    ]

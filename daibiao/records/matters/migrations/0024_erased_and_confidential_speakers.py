"""Store that a speaker was erased, and take confidential speakers out of their own opinions' texts.

The name and the telephone stay in their hidden columns, so nothing is lost.
"""

from django.apps.registry import Apps
from django.db import migrations, models

from daibiao.lib.mentions import names_in, phones_in, remove_names, remove_phones

OPEN_TEXTS = {
    "Opinion": ("content", "answer", "outcome_line", "interim_reply"),
    "OpinionRequest": ("reason", "words"),
    "Rework": ("why", "answer", "outcome_line"),
}


def mark_erased(apps: Apps, _: object) -> None:
    opinions = apps.get_model("matters", "Opinion").objects
    opinions.filter(speaker__regex=r"^匿名[0-9]+号$", phone="").update(is_erased=True)


def hide_speakers(apps: Apps, _: object) -> None:
    for opinion in apps.get_model("matters", "Opinion").objects.filter(secret=True):
        names, phones = names_in(opinion.hidden_speaker), phones_in(opinion.hidden_phone)
        others = [
            name
            for table in (apps.get_model("people", "Person"), apps.get_model("places", "Village"))
            for name in table.objects.filter(township=opinion.township_id).values_list(
                "name", flat=True
            )
        ]
        for model, fields in OPEN_TEXTS.items():
            rows = apps.get_model("matters", model).objects
            own = rows.filter(**{"pk" if model == "Opinion" else "opinion": opinion.pk})
            for key, *texts in own.values_list("pk", *fields):
                hidden = [
                    remove_names(remove_phones(text, phones), names, others, "本人")
                    for text in texts
                ]
                if hidden != texts:
                    rows.filter(pk=key).update(**dict(zip(fields, hidden, strict=True)))


class Migration(migrations.Migration):
    dependencies = [("matters", "0023_outcomes")]
    operations = [
        migrations.AddField(
            model_name="opinion",
            name="is_erased",
            field=models.BooleanField(default=False, verbose_name="个人信息已删除"),
        ),
        migrations.RunPython(mark_erased, migrations.RunPython.noop),
        migrations.RunPython(hide_speakers, migrations.RunPython.noop),
    ]

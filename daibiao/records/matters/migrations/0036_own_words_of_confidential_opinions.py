"""Keep a confidential opinion's own words apart from the summary that others read.

One that was handed over keeps as its summary the text that its handler has already been shown.
"""

from django.apps.registry import Apps
from django.db import migrations, models

NO_SUMMARY = "（保密意见，待人大干事写摘要）"


def set_words_aside(apps: Apps, _: object) -> None:
    opinions = apps.get_model("matters", "Opinion").objects.filter(secret=True)
    numbers = apps.get_model("registers", "SealedNumber").objects
    opinions.update(hidden_content=models.F("content"))
    sealed = numbers.filter(table="matters.Opinion", field="content", row__in=opinions.values("pk"))
    for number in list(sealed.order_by("pk")):
        number.pk, number.field = None, "hidden_content"
        number.save()
    opinions.filter(handed_over_on=None, unit=None).update(content=NO_SUMMARY)


class Migration(migrations.Migration):
    dependencies = [("matters", "0035_filled"), ("registers", "0006_seal_grouped_numbers")]
    operations = [
        migrations.AddField(
            model_name="opinion",
            name="hidden_content",
            field=models.TextField(blank=True, verbose_name="保密的原话"),
        ),
        migrations.RunPython(set_words_aside, migrations.RunPython.noop),
    ]

"""Hide the village of each confidential opinion, and its own words in a suggestion.

An opinion with a summary needs nothing in its suggestions: they hold what others may read.
"""

from django.apps.registry import Apps
from django.db import migrations
from django.db.models import F

NO_SUMMARY = "（保密意见，待人大干事写摘要）"


def set_places_aside(apps: Apps, _: object) -> None:
    opinions = apps.get_model("matters", "Opinion").objects.filter(secret=True)
    opinions.exclude(village=None).update(hidden_village=F("village"), village=None)
    opinions.filter(home__village__isnull=False).update(hidden_home=F("home"), home=None)


def set_quotes_aside(apps: Apps, _: object) -> None:
    numbers = apps.get_model("registers", "SealedNumber").objects
    suggestions = apps.get_model("matters", "Suggestion").objects
    made = suggestions.filter(opinion__secret=True, opinion__content=NO_SUMMARY)
    for suggestion in made.annotate(own_words=F("opinion__hidden_content")):
        words = suggestion.own_words
        for name in ("title", "content"):
            text = getattr(suggestion, name)
            if not words or words not in text:
                continue
            texts = {name: NO_SUMMARY, f"hidden_{name}": text}
            suggestions.filter(pk=suggestion.pk).update(**texts)
            sealed = numbers.filter(table="matters.Suggestion", field=name, row=suggestion.pk)
            for number in list(sealed.order_by("pk")):
                number.pk, number.field = None, f"hidden_{name}"
                number.save()


class Migration(migrations.Migration):
    dependencies = [("matters", "0039_hidden_places_and_texts")]
    operations = [
        migrations.RunPython(set_places_aside, migrations.RunPython.noop),
        migrations.RunPython(set_quotes_aside, migrations.RunPython.noop),
    ]

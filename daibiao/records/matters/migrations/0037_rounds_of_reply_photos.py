"""Give each photograph of a later reply to a suggestion the number of that round."""

from django.apps.registry import Apps
from django.db import migrations


def number_photos(apps: Apps, _: object) -> None:
    photos = apps.get_model("files", "Attachment").objects.filter(
        table="matters.Suggestion", shows_result=True
    )
    rounds = apps.get_model("matters", "Round").objects.exclude(replied_on=None)
    for later in rounds.order_by("number"):
        sent = photos.filter(row=later.suggestion_id, added_at__date__gte=later.replied_on)
        sent.update(round=later.number)


class Migration(migrations.Migration):
    dependencies = [
        ("matters", "0036_own_words_of_confidential_opinions"),
        ("files", "0005_round_of_a_result"),
    ]
    operations = [migrations.RunPython(number_photos, migrations.RunPython.noop)]

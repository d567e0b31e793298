"""Detach payments for another congress from the town's meeting of the same day."""

import re
from typing import Any

from django.db import migrations

OTHER_CONGRESS = re.compile(
    r"^[^乡镇]*(?:[省市州县旗]|(?<![社片选])区)(?:第?.{1,3}届)?(?:人大|人代会|人民代表大会)[^乡镇]*$"
)


def unlink(apps: Any, schema_editor: Any) -> None:
    rows = apps.get_model("money", "Subsidy").objects.exclude(event=None)
    for pk, occasion, title in list(rows.values_list("pk", "occasion", "event__title")):
        if occasion != title[:100] and OTHER_CONGRESS.match(occasion):
            rows.filter(pk=pk).update(event=None)


class Migration(migrations.Migration):
    dependencies = [("money", "0008_payer")]

    operations = [migrations.RunPython(unlink, migrations.RunPython.noop)]

"""Link stored events to the group that their activity names as its organiser."""

import re
from typing import Any

from django.db import migrations

GENERIC_WORDS = re.compile(r"\s|^[镇乡](?=人大|代表)|人大|代表|第|(?:活动)?小?组$")
NUMERALS = str.maketrans("123456789", "一二三四五六七八九")


def core_of(name: str) -> str:
    return GENERIC_WORDS.sub("", name).translate(NUMERALS) or name


def link_events(apps: Any, schema_editor: Any) -> None:
    """第一组 is 第一代表小组, unless the text could mean two groups."""
    groups = apps.get_model("people", "Group").objects.exclude(standing="void")
    events = apps.get_model("events", "Event").objects.filter(
        group=None, activity__organiser__gt=""
    )
    for town, text in set(events.values_list("township", "activity__organiser")):
        own = list(groups.filter(township=town))
        named = [group for group in own if group.name == text] or [
            group for group in own if "组" in text and core_of(group.name) == core_of(text)
        ]
        if len(named) == 1:
            events.filter(township=town, activity__organiser=text).update(group=named[0])


class Migration(migrations.Migration):
    dependencies = [
        ("activities", "0008_known_by_month"),
        ("events", "0012_news_items"),
        ("people", "0016_erased_names"),
    ]
    operations = [migrations.RunPython(link_events, migrations.RunPython.noop)]

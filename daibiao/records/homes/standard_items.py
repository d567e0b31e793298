"""Parse and format the items of a home standard as text, one per line: 有场所."""

import re
from collections.abc import Iterable

from django.core.exceptions import ValidationError

from daibiao.records.homes.models.standards import Evidence, HomeStandard

LABELS = {str(evidence.label): evidence for evidence in Evidence}
AN_ITEM = "每行一条，照文件写，如“有场所”；要计入“配齐设施”的，前面写“设施：”，如“设施：电脑”"
MAX_LENGTH = 60
_NUMBER = re.compile(r"^(?:\d+[.、．](?!\d)|[一二三四五六七八九十]+、|[（(]\w{1,2}[）)])\s*")


def read_items(text: str) -> dict[str, Evidence]:
    """Parse the lines in order, dropping repeats. Raises ValidationError naming the bad line."""
    lines = (without_number(line.strip()) for line in text.splitlines())
    return dict(_parse_item(line) for line in lines if line)


def without_number(line: str) -> str:
    """Return a line of a list without the 1. or 一、 before it."""
    return _NUMBER.sub("", line)


def _parse_item(line: str) -> tuple[str, Evidence]:
    """A line may begin with the kind of its evidence: 簿册：接待登记簿."""
    label, colon, text = (part.strip() for part in line.replace(":", "：").partition("："))
    if not colon or label not in LABELS:
        label, text = str(Evidence.OTHER.label), line
    if not 0 < len(text) <= MAX_LENGTH:
        raise ValidationError(f"“{line}”：每条请写1到{MAX_LENGTH}个字。")
    return text, LABELS[label]


def as_lines(items: Iterable[tuple[str, Evidence]]) -> str:
    """Return the text that `read_items` reads as these items."""
    return "\n".join(
        text if _is_plain(text, evidence) else f"{evidence.label}：{text}"
        for text, evidence in items
    )


def _is_plain(text: str, evidence: Evidence) -> bool:
    has_label = text.replace(":", "：").partition("：")[0].strip() in LABELS
    return evidence == Evidence.OTHER and not has_label and not _NUMBER.match(text)


def lines_of(standard: HomeStandard) -> str:
    """Return the required items as editable text."""
    required = standard.items.filter(required=True)
    return as_lines((item.text, Evidence(item.evidence)) for item in required)

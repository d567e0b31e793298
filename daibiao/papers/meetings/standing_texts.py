"""The built-in wordings of meeting documents, and validation of an office's replacements."""

import re
import tomllib
from collections.abc import Mapping
from importlib.resources import files

from django.core.exceptions import ValidationError

from daibiao.records.congress.models import StandingText

PLACEHOLDER = re.compile(r"\{([^{}\n]*)\}")
ALWAYS_AVAILABLE = frozenset({"会议", "乡镇"})
# An office may write these out in words.
OPTIONAL = frozenset({"张数", "公布事项"})
LETTERHEAD_KEYS = ("letterhead", "number_prefix")
MAX_LETTERHEAD = 30
MAX_TEXT = 10_000
# The notes on a form have a box of fixed height.
FORM_KEYS = ("nomination", "ballot", "project_ballot", "count", "result")
MAX_FORM_NOTE = 120

_TABLE = tomllib.loads(files(__package__).joinpath("texts.toml").read_text(encoding="utf-8"))
NAMES: dict[str, str] = {key: entry["name"] for key, entry in _TABLE.items()}
DEFAULTS: dict[str, str] = {key: entry["text"] for key, entry in _TABLE.items()}


def own_texts(township: int) -> dict[str, str]:
    """Return an office's replacements for the built-in wordings of meeting papers, by key."""
    return dict(StandingText.objects.filter(township=township).values_list("key", "text"))


def fill(text: str, values: Mapping[str, object]) -> str:
    """Replace placeholders in one pass, so that braces in a value stay text."""
    return PLACEHOLDER.sub(lambda match: str(values.get(match[1], match[0])), text)


def validate(key: str, text: str) -> None:
    """Raise ValidationError if a text is too long, invents a placeholder or drops a needed one."""
    limit = (
        MAX_LETTERHEAD
        if key in LETTERHEAD_KEYS
        else MAX_FORM_NOTE
        if key in FORM_KEYS
        else MAX_TEXT
    )
    if len(text) > limit:
        raise ValidationError(f"最多{limit}个字，请删减。")
    offered, used = (
        set(PLACEHOLDER.findall(each)) - ALWAYS_AVAILABLE for each in (DEFAULTS[key], text)
    )
    if unknown := used - offered:
        raise ValidationError(f"{_format_placeholders(unknown)}无法自动填写，请改成文字。")
    if missing := offered - used - OPTIONAL:
        raise ValidationError(f"请保留{_format_placeholders(missing)}，这里按登记的内容填写。")


def _format_placeholders(names: set[str]) -> str:
    return "、".join(f"{{{name}}}" for name in sorted(names))

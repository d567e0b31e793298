"""Highlight search words in results."""

from __future__ import annotations

import re

from django import template

register = template.Library()


@register.filter
def marked(text: str, words: str) -> list[tuple[str, bool]]:
    """Split the text into (part, is a search word) pairs."""
    pattern = "|".join(re.escape(word) for word in sorted(words.split(), key=len, reverse=True))
    if not pattern:
        return [(text, False)]
    parts = re.split(f"({pattern})", text, flags=re.IGNORECASE)
    return [(part, at % 2 == 1) for at, part in enumerate(parts) if part]

"""Look up the register named in a URL."""

from __future__ import annotations

from django.http import Http404

from daibiao.catalogue import BY_SLUG
from daibiao.registers.register import Register


def get_register(slug: str) -> Register:
    """Return the register with this slug. Raises Http404."""
    if slug not in BY_SLUG:
        raise Http404
    return BY_SLUG[slug]

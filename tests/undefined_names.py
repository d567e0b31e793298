"""A pytest plugin whose fixture fails a test if a template uses a name that nobody gave it.

Django prints nothing for such a name, so a partial that is included without its `row` silently
loses its content. A name is optional in a template that tests it alone (`{% if hint %}`) or gives
it a default; `{% if row.files %}` does not make `row` optional.
"""

from __future__ import annotations

import logging
import re
import sys
from collections.abc import Iterator
from functools import cache
from pathlib import Path

import pytest
from django.template.base import Node, VariableDoesNotExist
from django.template.context import BaseContext

CONDITION = re.compile(r"\{% (?:if|elif) (.*?)%\}", re.DOTALL)
BARE_NAME = re.compile(r"(?<![\w.\"'|])([a-z_]\w*)(?![\w.])")
FIRST_OF = re.compile(r"\{% firstof (.*?)%\}")
ROOT_NAME = re.compile(r"(?<![\w.])[a-z_]\w*")
WITH_DEFAULT = re.compile(r"(?<![\w.])(\w+)[\w.]*\|(?:default|yesno)")


@cache
def optional_names(template: str) -> frozenset[str]:
    """Return the names that the template at this path is ready to do without."""
    source = Path(template).read_text(encoding="utf-8")
    tested = (name for words in CONDITION.findall(source) for name in BARE_NAME.findall(words))
    tried = (name for words in FIRST_OF.findall(source) for name in ROOT_NAME.findall(words))
    return frozenset([*tested, *tried, *WITH_DEFAULT.findall(source)])


class UndefinedNames(logging.Filter):
    """Collects them from Django's debug messages on variables that it could not resolve.

    No message passes the filter, because pytest would keep each with its page's whole context.
    """

    def __init__(self) -> None:
        super().__init__()
        self.found: set[str] = set()

    def filter(self, record: logging.LogRecord) -> bool:
        error = record.exc_info[1] if record.exc_info else None
        if isinstance(error, VariableDoesNotExist) and isinstance(error.params[-1], BaseContext):
            name, template = error.params[0], _template_being_rendered()
            if "/daibiao/web/" in template and name not in optional_names(template):
                self.found.add(f"{template.rpartition('/templates/')[2]}: {name}")
        return False


def _template_being_rendered() -> str:
    """Return the path of the innermost node's template; the message names only the page's."""
    frame = sys._getframe()
    while frame := frame.f_back:
        if frame.f_code.co_name == "render_annotated":
            node: Node = frame.f_locals["self"]
            return Path(node.origin.name).as_posix()
    return ""


@pytest.fixture
def undefined_names() -> Iterator[UndefinedNames]:
    """Fail the test that asks for it if a template lacked a name."""
    logger, names = logging.getLogger("django.template"), UndefinedNames()
    level = logger.level
    logger.setLevel(logging.DEBUG)
    logger.addFilter(names)
    yield names
    logger.removeFilter(names)
    logger.setLevel(level)
    assert sorted(names.found) == [], "a template uses names that it was not given"

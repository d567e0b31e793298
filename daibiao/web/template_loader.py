"""Load templates without their indentation, and with their fixed text worded for each office.

Indentation would make a page a third larger. Line breaks stay, so the page looks the same and an
error names the right line. Text that must keep leading spaces, as in `<pre>`, has to come from a
variable.

A phrase such as 主席团 in a template's text, or in a string handed to a part, goes through the
filter `worded`. Values are left alone, so `{{ "代表之家" }}` is always the product's name.
"""

from __future__ import annotations

import re

from django.template import Origin
from django.template.loaders import app_directories

from daibiao.lib.office_wording import VARIABLE_PHRASE

INDENTATION = re.compile(r"^ +", re.MULTILINE)
TAG = re.compile(r"({%.*?%}|{{.*?}}|{#.*?#})")
NAMED_STRING = re.compile(r'(?<=\w=)"[^"]*"(?= )')
PART_TAGS = ("{% include ", "{% part ")


class Loader(app_directories.Loader):
    def get_contents(self, origin: Origin) -> str:
        pieces = TAG.split(INDENTATION.sub("", super().get_contents(origin)))
        pieces[::2] = (VARIABLE_PHRASE.sub(r'{{ "\g<0>"|worded }}', text) for text in pieces[::2])
        pieces[1::2] = map(_with_worded_arguments, pieces[1::2])
        return "".join(pieces)


def _with_worded_arguments(tag: str) -> str:
    if not tag.startswith(PART_TAGS):
        return tag
    return NAMED_STRING.sub(lambda s: s[0] + "|worded" * bool(VARIABLE_PHRASE.search(s[0])), tag)

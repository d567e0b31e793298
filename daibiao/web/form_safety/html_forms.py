"""Read the POST forms of a rendered page, and write hidden fields or typed values into them.

A pattern locates the forms and their controls, and lxml parses the controls alone. Parsing whole
pages would slow every list, and serialising them again would alter unrelated markup. The pattern is
safe because templates escape `<` and quotes in users' text.
"""

import re
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from enum import Enum
from functools import cached_property
from html import unescape
from typing import Any
from urllib.parse import unquote, urljoin, urlsplit

Element = Any  # of lxml
Values = Mapping[str, Sequence[str]]

CSRF_FIELD = "csrfmiddlewaretoken"
_ATTRIBUTES = r"""(?:[^>"']+|"[^"]*"|'[^']*')*+>"""
_TAG = re.compile(
    rf"<(?:(?P<form>form)\b{_ATTRIBUTES}|(?P<end>/form>)|(?:input|button)\b{_ATTRIBUTES}"
    r"|textarea\b.*?</textarea>|select\b.*?</select>|(?P<inert>template)\b.*?</template>)",
    re.DOTALL,
)
_ATTRIBUTE = re.compile(r'\s([\w-]+)(?:="([^"]*)")?')
_OWNER = re.compile(r'<[^>]*?\sform="([^"]*)"')
_NOT_EDITABLE = re.compile(r'<button|<input[^>]*\stype="(?:hidden|file|password|submit)"')


class Kind(Enum):
    """How the controls of one name take part in a merge."""

    HIDDEN = "hidden"
    VALUE = "value"  # one value to a control; a group of radio buttons is one control
    TEXT = "text"  # a text area, merged by paragraph
    SET = "set"  # checkboxes or a multiple select
    FILE = "file"
    PASSWORD = "password"  # noqa: S105 - the type of an input
    BUTTON = "button"


_KINDS_OF_INPUT = {
    "hidden": Kind.HIDDEN,
    "checkbox": Kind.SET,
    "file": Kind.FILE,
    "password": Kind.PASSWORD,
    "submit": Kind.BUTTON,
    "button": Kind.BUTTON,
}
# Marks a control that holds what its form approves. A change by others is asked about, not merged.
APPROVED = "data-approved"
EDITABLE = frozenset({Kind.VALUE, Kind.TEXT, Kind.SET})


@dataclass
class Field:
    """The controls of one name, and the values that a browser would send for them untouched."""

    kind: Kind
    elements: list[Element] = field(default_factory=list)
    values: list[str] = field(default_factory=list)

    @property
    def is_approved(self) -> bool:
        return any(APPROVED in element.attrib for element in self.elements)

    @property
    def is_radio_group(self) -> bool:
        return bool(self.elements[0].get("type") == "radio")


@dataclass
class HtmlForm:
    """A POST form of a page. `tag_end` is the offset after its opening tag."""

    attributes: dict[str, str]
    action: str  # a decoded path, as in `request.path`
    tag_end: int
    controls: list[re.Match[str]] = field(default_factory=list)

    @property
    def is_editable(self) -> bool:
        """Whether it has a control that shows a value; this parses nothing."""
        return not all(_NOT_EDITABLE.match(control[0]) for control in self.controls)

    @cached_property
    def elements(self) -> list[Element]:
        """One element for each of `controls`; `lxml.html` would run Python to wrap each."""
        from lxml import etree  # noqa: PLC0415 - the login page starts without it

        tags = (control[0] for control in self.controls)
        closed = "".join(f"{tag}</button>" if tag.startswith("<button") else tag for tag in tags)
        return list(etree.HTML(f"<div>{closed}</div>")[0][0])  # html, body, div

    @cached_property
    def fields(self) -> dict[str, Field]:
        """The enabled, named controls by name, in the order of the page."""
        fields: dict[str, Field] = {}
        for element in self.elements:
            name = element.get("name")
            if not name or name == CSRF_FIELD or "disabled" in element.attrib:
                continue
            kind = _kind_of(element)
            found = fields.setdefault(name, Field(kind))
            if kind in EDITABLE and found.kind not in EDITABLE:  # a hidden fallback came first
                found.kind = kind
            found.elements.append(element)
            found.values += _initial_values(element, kind)
        return fields


def find_post_forms(page: str, path: str) -> list[HtmlForm]:
    """Return the POST forms of the page at `path`, each with the controls that belong to it."""
    forms: list[HtmlForm] = []
    detached = defaultdict[str, list[re.Match[str]]](list)  # controls with `form="id"`
    current = None
    for tag in _TAG.finditer(page):
        if tag["form"]:
            current = _parse_form_tag(tag, path)
            if current:
                forms.append(current)
        elif tag["end"]:
            current = None
        elif ' form="' in tag[0] and (owner := _OWNER.match(tag[0])):
            detached[unescape(owner[1])].append(tag)
        elif current and not tag["inert"]:
            current.controls.append(tag)
    for form in forms:
        if others := detached.get(form.attributes.get("id", "")):
            form.controls = sorted(form.controls + others, key=re.Match.start)
    return forms


def _parse_form_tag(tag: re.Match[str], path: str) -> HtmlForm | None:
    attributes = {name: unescape(value) for name, value in _ATTRIBUTE.findall(tag[0])}
    if attributes.get("method", "").lower() != "post":
        return None
    action = unquote(urlsplit(attributes.get("action", "")).path)
    return HtmlForm(attributes, action if action[:1] == "/" else urljoin(path, action), tag.end())


def _kind_of(element: Element) -> Kind:
    if element.tag == "input":
        return _KINDS_OF_INPUT.get(element.get("type"), Kind.VALUE)
    if element.tag == "select":
        return Kind.SET if "multiple" in element.attrib else Kind.VALUE
    return Kind.TEXT if element.tag == "textarea" else Kind.BUTTON


def _initial_values(element: Element, kind: Kind) -> list[str]:
    if kind in {Kind.FILE, Kind.PASSWORD, Kind.BUTTON}:
        return []
    if element.tag == "textarea":
        return [(element.text or "").removeprefix("\n")]
    if element.tag == "select":
        options = list(element.iter("option"))
        chosen = [option for option in options if "selected" in option.attrib]
        shown = chosen if kind is Kind.SET else chosen[-1:] or options[:1]
        return [value_of(option) for option in shown]
    is_sent = not _is_checkable(element) or "checked" in element.attrib
    return [value_of(element)] if is_sent else []


def _is_checkable(element: Element) -> bool:
    return element.get("type") in {"checkbox", "radio"}


def value_of(element: Element) -> str:
    """Return what a browser sends for this input or option."""
    if element.tag == "option":
        return str(element.get("value", (element.text or "").strip()))
    return str(element.get("value", "on" if _is_checkable(element) else ""))


def pick_form(forms: Iterable[HtmlForm], action: str, sent: Values) -> HtmlForm | None:
    """Return the form that sent these values to `action`; None if the page no longer has it.

    Several forms of a page may share an action. Hidden values and field names tell them apart.
    """

    def likeness(form: HtmlForm) -> tuple[int, int]:
        fields = form.fields.items()
        same = sum(f.kind is Kind.HIDDEN and f.values == sent.get(name) for name, f in fields)
        return same, len(form.fields.keys() & sent.keys())

    return max((form for form in forms if form.action == action), key=likeness, default=None)


def insert_after_tags(page: str, additions: Iterable[tuple[HtmlForm, str]]) -> str:
    """Return the page with each piece of HTML placed at the start of its form."""
    return splice(page, ((form.tag_end, form.tag_end, html) for form, html in additions))


def fill_form(page: str, form: HtmlForm, typed: Values) -> str | None:
    """Return the page with `typed` in the form's controls; None if a value has no place there."""
    from lxml import html  # noqa: PLC0415 - as above

    if any(any(values) and name not in form.fields for name, values in typed.items()):
        return None
    for name, found in form.fields.items():
        is_fillable = found.kind in EDITABLE or found.kind is Kind.HIDDEN
        if is_fillable and any(_fill_field(found, typed.get(name, ()))):
            return None
        if found.kind in EDITABLE and typed.get(name, []) != found.values:
            found.elements[0].set("data-restored", "")
    controls = (
        (*control.span(), html.tostring(element, encoding="unicode"))
        for control, element in zip(form.controls, form.elements, strict=True)
        if element.tag != "button"
    )
    marker = (form.tag_end - 1, form.tag_end - 1, " data-came-back")
    return splice(page, sorted([marker, *controls]))


def _fill_field(found: Field, typed: Sequence[str]) -> list[str]:
    """Put the values into the controls, and return those that found no control."""
    left = Counter(typed)
    for element in filter(_is_checkable, found.elements):
        _set_flag(element, "checked", is_on=left[value_of(element)] > 0)
        left[value_of(element)] -= 1
    rest = [value for value in typed if left[value] > 0]
    for element in (one for one in found.elements if not _is_checkable(one)):
        if element.tag == "select":
            rest = _fill_select(element, rest)
        elif rest and element.tag == "textarea":
            element.text = f"\n{_printable(rest.pop(0))}"  # browsers drop one leading line break
        elif rest:
            element.set("value", _printable(rest.pop(0)))
    return rest


def _fill_select(select: Element, typed: list[str]) -> list[str]:
    wanted = typed if "multiple" in select.attrib else typed[:1]
    offered = set()
    for option in select.iter("option"):
        offered.add(value_of(option))
        _set_flag(option, "selected", is_on=value_of(option) in wanted)
    return [value for value in wanted if value not in offered] + typed[len(wanted) :]


def _set_flag(element: Element, name: str, *, is_on: bool) -> None:
    if is_on:
        element.set(name, name)
    else:
        element.attrib.pop(name, None)


def _printable(text: str) -> str:
    """lxml refuses control characters, which text pasted from Word may contain."""
    return re.sub(r"[\x00-\x08\x0b\x0c\x0e-\x1f\ufffe\uffff]", " ", text.replace("\r\n", "\n"))


def splice(page: str, edits: Iterable[tuple[int, int, str]]) -> str:
    """Return the page with each span, given in order, replaced by its text."""

    def pieces() -> Iterator[str]:
        position = 0
        for start, end, text in edits:
            yield page[position:start]
            yield text
            position = end
        yield page[position:]

    return "".join(pieces())

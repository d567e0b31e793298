"""Helpers for all builders, which turn a parsed row's values into unsaved model instances."""

import datetime as dt
import re
from collections.abc import Callable, Collection
from dataclasses import dataclass, field
from functools import lru_cache
from typing import Any

from django.db.models import ForeignKey, Model
from django.db.models.base import ModelState

from daibiao.core.registers.rule_validation import derive
from daibiao.core.registers.standing import Standing
from daibiao.lib.date_ranges import Month, YearOnly, is_month_only
from daibiao.lib.surnames import sounds_like_a_name
from daibiao.office.importing.drafts.context import ImportContext
from daibiao.office.importing.drafts.draft import LineAddress, RowDraft
from daibiao.office.importing.drafts.identity_keys import key_of
from daibiao.office.importing.merge.pairing import correction_key
from daibiao.office.parsing.origins import WHOLE_CELL, ValueOrigin
from daibiao.office.parsing.values import Convert, as_month_only, as_text, converter, first_of, same
from daibiao.records.catalogue import BY_SLUG
from daibiao.records.matters.models import Opinion

# 选举王一为副主席，补选李二为副镇长 are two results
_RESULT_SEPARATOR = re.compile(r"[，,；;、]\s*(?=补选|选举)|[；;]\s*(?=[^：:；;]{2,12}[：:])")
_NAME_SEPARATOR = re.compile(r"[、，,和]")
_OFFICE_THEN_NAMES = re.compile(  # 副镇长：税信、苟正康
    r"([^：:，,、]{2,12}[：:])\s*([\u4e00-\u9fff·]{2,4}(?:[、，,和][\u4e00-\u9fff·]{2,4})+)"
)
_ELECTED_AS = re.compile(
    r"([\u4e00-\u9fff·]{2,4}(?:[、，,和][\u4e00-\u9fff·]{2,4})+)((?:同志)?(?:当选|选为|任).+)"
)
_JOINT_ELECTION = re.compile(
    r"((?:会议|大会)?(?:依法)?(?:补选|选举|选出|改选|推选)(?:了|产生)?)"
    r"([\u4e00-\u9fff·]{2,4}(?:[、，,和][\u4e00-\u9fff·]{2,4})+)((?:同志)?[为任当].+)"
)
OTHERS = "others"  # key of a line's facts: (field, the further people named in it)
YEAR_FACT = "own_year"  # key of a line's facts: its year, where that is not the import's
REMARK_FIELDS = ["dissolved_on", "fate"]  # set from remarks, without a column
RowTemplate = tuple[dict[str, tuple[str, str]], dict[str, Any], list[tuple[str, Callable[[], Any]]]]


@dataclass(slots=True)
class ResolvedLine:
    """A parsed spreadsheet row with its names looked up, from which drafts are built.

    `origin` says where a field's value came from, such as a cell, a title or an assumption. `made`
    caches the model row if it was built before the builder ran.
    """

    context: ImportContext
    register: str
    source: LineAddress
    values: dict[str, Any]
    standing: Standing = Standing.CONFIRMED
    facts: dict[str, Any] = field(default_factory=dict)
    lost: bool = False
    taken: Collection[int | None] = ()  # the ids of records that the line is not, by an answer
    origin: Callable[[str], ValueOrigin] = lambda _: WHOLE_CELL
    made: Model | None = field(default=None, init=False)

    def get(self, name: str, default: Any = None) -> Any:
        return self.values.get(name, default)

    def text(self, name: str) -> str:
        return as_text(self.values.get(name))

    def day(self, name: str) -> dt.date | None:
        return first_of(self.values.get(name))

    def corrected(self, row: Model) -> int | None:
        """Return the primary key of the stored record that this row corrects, or None."""
        corrections = self.context.corrections
        return corrections.get(correction_key(row, self.source)) if corrections else None

    def draft(self, row: Model, known: Model | None = None, **more: Any) -> RowDraft:
        return RowDraft(row, key_of(known or row, self.context), self.source, known, **more)


@lru_cache(maxsize=256)
def field_converters(slug: str, table: type[Model], prefix: str) -> dict[str, tuple[str, Convert]]:
    """Return (model field, converter) for each register column that the model stores."""
    model_fields = _fields_of(table)
    steps = {}
    names = [column.field for column in BY_SLUG[slug].columns] + REMARK_FIELDS
    for name in names:
        short = name.removeprefix(prefix)
        if name.startswith(prefix) and short in model_fields:
            steps[name] = (short, converter(model_fields[short]))
    return steps


def field_values(resolved: ResolvedLine, table: type[Model], prefix: str = "") -> dict[str, Any]:
    """Return the line's values that the model stores, by model field name."""
    steps = field_converters(resolved.register, table, prefix)
    values: dict[str, Any] = {}
    months: dict[str, str] = {}
    for name, value in resolved.values.items():
        if value is None or (step := steps.get(name)) is None:
            continue
        short, convert = step
        if type(value) is str:
            values[short] = value
        elif value or type(value) is not tuple:
            values[short] = value if convert is same else convert(value)
            if type(value) is YearOnly and "year_only" in _fields_of(table):
                values["year_only"] = True
            elif type(value) is Month and convert is first_of:
                months[name] = short
    day = BY_SLUG[resolved.register].day
    if months and "known_by_month" in _fields_of(table):
        if "month_only" in _fields_of(table):
            months.pop(day, None)
        values |= {
            short: as_month_only(resolved.values[name], short) for name, short in months.items()
        }
        marked = sorted(short for short in months.values() if is_month_only(values[short]))
        values["known_by_month"] = " ".join(marked) or None
    if (
        day in steps
        and type(resolved.values.get(day)) in (Month, YearOnly)
        and "month_only" in _fields_of(table)
    ):
        values["month_only"] = True
    return values


_NO_ELECTION = re.compile(
    r"(?:这次|本次)?(?:会议|大会)?(?:没有?|未|无)(?:进行)?选举?(?:事项|任务)?"
)
_NAME_WITH_POST = re.compile(r"[^、，,；;（(）)]{2,4}[（(][^）)]+[）)]")


@lru_cache(maxsize=256)
def _fields_of(table: type[Model]) -> dict[str, Any]:
    return {f.name: f for f in table._meta.concrete_fields if not f.primary_key}


def attach_related(resolved: ResolvedLine, draft: RowDraft) -> RowDraft:
    """Add the line's many-to-many links and child rows to the draft, and return it."""
    register = BY_SLUG[resolved.register]
    for name in many_to_many_columns(register.slug):
        draft.many[name] = resolved.get(name) or ()
    for name, make in register.child_parsers:
        answers = (
            answer
            for text in resolved.get(name) or ()
            for answer in _RESULT_SEPARATOR.split(as_text(text))
        )
        items = (item for text in answers for item in _split_election_results(text))
        draft.parts[name] = [make(item) for item in items]
    return draft


def _split_election_results(text: str) -> list[str]:
    """Return one text for each person elected: 补选王一、李二为副镇长 gives two."""
    if _NO_ELECTION.fullmatch(text):
        return []
    if match := _OFFICE_THEN_NAMES.fullmatch(text):
        return [f"{match[1]}{name}" for name in _NAME_SEPARATOR.split(match[2])]
    with_posts = _NAME_WITH_POST.findall(text)
    if len(with_posts) > 1 and sum(map(len, with_posts)) + len(with_posts) - 1 == len(text):
        return with_posts  # 石磊（副镇长）、田甜（副镇长）
    names = _NAME_SEPARATOR.split(text)
    if len(names) > 1 and all(map(sounds_like_a_name, names)):
        return names  # 吴丽、吴长旺 under 当选人
    if match := _ELECTED_AS.fullmatch(text):  # 秦小松、文静当选副乡长
        return [f"{name}{match[2]}" for name in _NAME_SEPARATOR.split(match[1])]
    match = _JOINT_ELECTION.fullmatch(text)
    return (
        [f"{match[1]}{name}{match[3]}" for name in _NAME_SEPARATOR.split(match[2])]
        if match
        else [text]
    )


@lru_cache(maxsize=64)
def many_to_many_columns(slug: str) -> tuple[str, ...]:
    register = BY_SLUG[slug]
    columns = {column.field for column in register.columns}
    return tuple(f.name for f in register.model._meta.many_to_many if f.name in columns)


def build_row(resolved: ResolvedLine, table: type[Model], **more: Any) -> Model:
    """Return an unsaved instance of `table` with the parsed values and its derived fields."""
    if (cached := resolved.made) is not None and not more and type(cached) is table:
        resolved.made = None  # whoever takes it may change it
        return cached
    model_fields = _fields_of(table)
    values = field_values(resolved, table) | more
    if "township" in model_fields:
        values["township"] = resolved.context.township
    if "standing" in model_fields:
        values.setdefault("standing", resolved.standing)
    if "year" in model_fields:
        values.setdefault("year", resolved.facts.get(YEAR_FACT, resolved.context.year))
    row = new_row(table, values)
    derive([row])
    if isinstance(row, Opinion):  # lines are told apart by their words, which the write hides
        row.content, row.hidden_content = row.own_words, ""
    return row


def build_linked_row(resolved: ResolvedLine, table: type[Model], **more: Any) -> Model:
    """Return an unsaved instance as `build_row` does, with its foreign keys resolved."""
    row, register = build_row(resolved, table, **more), BY_SLUG[resolved.register]
    if connect := register.link_related or register.import_hints.link_related:
        connect(row, resolved.context)
    return row


def new_row[Row: Model](table: type[Row], given: dict[str, Any]) -> Row:
    """Return `table(**given)`, built five times faster; every key must be a field."""
    links, defaults, factories = row_template(table)
    row = table.__new__(table)
    values = defaults | given  # at once in its full size: that is quicker, and half as large
    for name, default in factories:
        if name not in given:
            values[name] = default()
    row.__dict__ = values
    row._state = ModelState()
    linked = row._state.fields_cache
    for name, (column, key) in links.items():
        if name in given:
            linked[name] = value = values.pop(name)
            values[column] = None if value is None else getattr(value, key)
    if len(values) > len(defaults) + 1:  # beside the columns there is only the row's state
        raise TypeError(f"{table.__name__}: {given.keys() - defaults.keys() - links.keys()}")
    return row


@lru_cache(maxsize=256)
def row_template(table: type[Model]) -> RowTemplate:
    """Return the model's foreign keys, default values and default factories."""
    fields_ = table._meta.concrete_fields
    links = {
        field.name: (field.attname, field.target_field.attname)
        for field in fields_
        if isinstance(field, ForeignKey)
    }
    dynamic = [field for field in fields_ if field.has_default() and callable(field.default)]
    factories = [(field.attname, field.get_default) for field in dynamic]
    return links, {field.attname: field.get_default() for field in fields_}, factories

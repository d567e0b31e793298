"""Global search of a town's people, places, matters, events, attachments and registers.

The same box finds pages (`page_search.py`) and the names inside a phrase (`phrase_search.py`), and
answers questions about figures.
Only texts open to every reader of the town are searched, but the clerk also finds a resident by the
whole name or number. People, villages and homes also match by pinyin.
"""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, replace
from functools import cache
from typing import Any

from django.db.models import Model, Q, Value
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_safe

from daibiao.core.files.models import Attachment
from daibiao.core.people.models import Mandate, Person
from daibiao.core.places.models import Home, Township, Village
from daibiao.core.registers.due import shorten
from daibiao.core.registers.personal_data import PersonalData
from daibiao.core.registers.register import Register
from daibiao.core.registers.search import find_newest
from daibiao.core.registers.search_schema import indexed_fields
from daibiao.figures.everyday import HOW_MANY
from daibiao.lib.date_text import format_day
from daibiao.lib.pinyin import spells
from daibiao.office.entries.resident_search import find_resident_rows
from daibiao.office.parsing.identifiers import is_id_number
from daibiao.papers.reports.figure_answers import (
    answer_questions,
    sentence_to_copy,
    unanswered_parts,
)
from daibiao.records.catalogue import BY_SLUG, REGISTERS
from daibiao.records.events.models import Event
from daibiao.records.matters.escalation import confidential_files
from daibiao.web.desk.access import Desk, get_desk
from daibiao.web.desk.page_search import Page, find_advice, find_in_guide, find_pages
from daibiao.web.desk.phrase_search import find_named_inside, find_papers
from daibiao.web.desk.registers.cells import format_cell
from daibiao.web.desk.registers.facets import load_names
from daibiao.web.desk.registers.list_query import MAX_SEARCH_LENGTH, MAX_SEARCH_TERMS
from daibiao.web.desk.registers.search import find_masked_matches
from daibiao.web.desk.rows.access import lookups_for, title_of
from daibiao.web.office_wording import worded
from daibiao.web.readers import current_reader

SHOWN = 5
MAX_QUESTION_LENGTH = 400  # a pasted message; records are searched by its beginning

Place = tuple[Register, int]  # a register and a row key

MAX_CANDIDATES = 40  # the newest rows that may hold the words; those that do are shown
MATTERS = ("opinions", "suggestions", "bills", "disputes")


# Search hits, and helpers shared by all kinds of search.


@dataclass(frozen=True, kw_only=True)
class Hit:
    """`slug` and `row` lead to the row itself; `other` is the address where there is none."""

    title: str
    note: str
    slug: str = ""
    row: int | None = None
    other: str = ""


@dataclass(frozen=True)
class HitGroup:
    heading: str
    icon: str
    hits: list[Hit]


def contains_all(row: Model, terms: Iterable[str]) -> bool:
    """Return whether the reader finds every word in the row; the index gives false positives."""
    clear = current_reader().clear
    texts = [clear(str(getattr(row, name))).lower() for name in indexed_fields()[type(row)]]
    return all(any(word.lower() in text for text in texts) for word in terms)


@cache
def kinds_of_event() -> dict[str, Register]:
    """Return the registers that extend Event one-to-one, by reverse accessor name."""
    kinds = {}
    for register in REGISTERS:
        if register.township == "event__township":
            field: Any = register.model._meta.get_field("event")
            if field.one_to_one:
                kinds[field.remote_field.get_accessor_name()] = register
    return kinds


# Search attachments; each hit links to the row that owns it.


def search_attachments(keys: Sequence[int], terms: Sequence[str]) -> list[Hit]:
    """Return hits, newest first, except on confidential rows and those with a masked title."""
    if not keys:
        return []
    files = Attachment.objects.filter(pk__in=keys).exclude(confidential_files()).order_by("-pk")
    matching = [
        file for file in files if file.table in _row_resolvers() and contains_all(file, terms)
    ][:SHOWN]
    places: dict[tuple[str, int], Place] = {}
    for table in {file.table for file in matching}:
        rows = _row_resolvers()[table]({file.row for file in matching if file.table == table})
        places |= {(table, row): place for row, place in rows.items()}
    placed = [
        (file, *places[file.table, file.row])
        for file in matching
        if (file.table, file.row) in places
    ]
    return [
        Hit(title=str(file), note=f"{file.name} · {register.name}", slug=register.slug, row=row)
        for file, register, row in placed
    ]


@cache
def _row_resolvers() -> dict[str, Callable[[Iterable[int]], dict[int, Place]]]:
    """Return, by model label, a function from owner keys to the register rows that show them."""
    by_table = {
        register.model._meta.label: _direct_resolver(register)
        for register in REGISTERS
        if not register.is_titled_by_person
    }
    return by_table | {Event._meta.label: _resolve_events, Person._meta.label: _resolve_persons}


def _direct_resolver(register: Register) -> Callable[[Iterable[int]], dict[int, Place]]:
    return lambda rows: {row: (register, row) for row in rows}


def _resolve_events(rows: Iterable[int]) -> dict[int, Place]:
    kinds = kinds_of_event()
    places = {}
    for event in Event.objects.filter(pk__in=rows).select_related(*kinds):
        held = [name for name in kinds if getattr(event, name, None) is not None]
        # A training or inspection is an activity too, but has its page in its own register.
        own = next((name for name in held if kinds[name].general_register), next(iter(held), None))
        if own is not None:
            places[event.pk] = kinds[own], getattr(event, own).pk
    return places


def _resolve_persons(rows: Iterable[int]) -> dict[int, Place]:
    """Map each person to their newest mandate."""
    register = next(register for register in REGISTERS if register.model is Mandate)
    mandates = Mandate.objects.filter(person__in=rows).order_by("pk")
    return {mandate.person_id: (register, mandate.pk) for mandate in mandates}


# The search across all kinds.


def search_all(town: Township, terms: Sequence[str]) -> list[HitGroup]:
    """The groups that have a hit, in their order."""
    rows = find_newest(_indexed_models(), town.pk, terms, MAX_CANDIDATES)
    names = load_names(town, (Person, Home, Village))
    persons = _match_id_number(town, terms) or _match_names(names[Person], terms, is_person=True)
    groups = [
        HitGroup("人", "person", _people(persons)),
        HitGroup("村和代表之家", "house", _places(names[Village], names[Home], terms)),
        *(_matters(BY_SLUG[slug], rows[BY_SLUG[slug].model], terms) for slug in MATTERS),
        HitGroup("活动和会议", "calendar", _events(rows[Event], terms)),
        HitGroup("照片和附件", "camera", search_attachments(rows[Attachment], terms)),
        HitGroup("台账", "book", _registers_by_name(terms) + _registers_by_content(rows, terms)),
    ]
    return [group for group in groups if group.hits]


@cache
def _indexed_models() -> tuple[type[Model], ...]:
    """People and homes are left out: they are few, and matched by name."""
    return tuple(table for table in indexed_fields() if table not in {Person, Home})


def _match_id_number(town: Township, terms: Sequence[str]) -> list[int]:
    if len(terms) != 1 or not is_id_number(terms[0]):
        return []
    if not current_reader().may_see(PersonalData.ID_NUMBER):
        return []  # a hit would tell whose number it is
    rows = Person.objects.filter(township=town, id_number=terms[0].upper())
    return list(rows.values_list("pk", flat=True))


def _match_names(
    names: dict[int, str], terms: Sequence[str], *, is_person: bool = False
) -> list[int]:
    """Return the keys whose name matches every word, as a substring or by pinyin."""
    return [
        key
        for key, name in names.items()
        if all(word.lower() in name.lower() or _spells(word, name, is_person) for word in terms)
    ]


def _spells(word: str, name: str, is_person: bool) -> bool:  # noqa: FBT001 - handed on
    return word.isascii() and word.isalpha() and spells(word, name, is_person=is_person)


def _people(keys: list[int]) -> list[Hit]:
    """One line for each person; the newest mandate leads to the row."""
    rows = Mandate.objects.filter(person__in=keys[: SHOWN * 4]).order_by("-pk")
    by_person: dict[int, Mandate] = {}
    for mandate in rows.select_related("person__village"):
        by_person.setdefault(mandate.person_id, mandate)
    hits = []
    for mandate in list(by_person.values())[: SHOWN * 2]:
        where = str(mandate.person.village or "")
        note = " · ".join(filter(None, (where, f"{worded(mandate.get_level_display())}代表")))
        hits.append(Hit(title=mandate.person.name, note=note, slug="deputies", row=mandate.pk))
    return hits


def _places(villages: dict[int, str], homes: dict[int, str], terms: Sequence[str]) -> list[Hit]:
    hits = [
        Hit(title=villages[key], note="村 · 看群众意见", slug="opinions", other=f"?village={key}")
        for key in _match_names(villages, terms)[:SHOWN]
    ]
    at_home = _match_names(homes, terms)[:SHOWN]
    return hits + [Hit(title=homes[k], note="代表之家", slug="homes", row=k) for k in at_home]


def _matters(register: Register, keys: Sequence[int], terms: Sequence[str]) -> HitGroup:
    rows = register.model._default_manager.filter(pk__in=keys).order_by("-pk")
    if "__" in register.title:
        rows = rows.select_related(register.title.rpartition("__")[0])
    matching = [row for row in rows if contains_all(row, terms)]
    hits = [_hit(register, row) for row in matching[:SHOWN]]
    return HitGroup(
        register.label,
        {"suggestions": "flow", "bills": "flow", "disputes": "scales"}.get(register.slug, "chat"),
        hits,
    )


def _hit(register: Register, row: Any) -> Hit:
    columns = {column.field: column for column in register.columns}
    title = [columns.get(register.title) or columns.get(register.title.removesuffix("__name"))]
    title += [columns.get(register.subtitle)]
    heading = " ".join(format_cell(row, column) for column in title if column)
    day = format_cell(row, columns[register.day]) if register.day else ""
    return Hit(title=heading, note=day, slug=register.slug, row=row.pk)


def _events(keys: Sequence[int], terms: Sequence[str]) -> list[Hit]:
    kinds = kinds_of_event()
    rows = Event.objects.filter(pk__in=keys).select_related(*kinds).order_by("-held_on", "-pk")
    hits = []
    for event in rows:
        kind = next((name for name in kinds if getattr(event, name, None) is not None), "")
        if kind and contains_all(event, terms):
            day = event.held_on
            note = format_day(day) if day else "未定日期"
            row = getattr(event, kind).pk
            hits.append(Hit(title=event.title, note=note, slug=kinds[kind].slug, row=row))
    return hits[:SHOWN]


def _registers_by_name(terms: Sequence[str]) -> list[Hit]:
    return [
        Hit(title=worded(register.label), note="台账", slug=register.slug)
        for register in REGISTERS
        if all(any(word in name for name in _names_of(register)) for word in terms)
    ][:SHOWN]


def _names_of(register: Register) -> tuple[str, ...]:
    return (register.name, worded(register.label), *register.import_hints.aliases)


def _page_hits(pages: Sequence[Page]) -> list[Hit]:
    return [
        Hit(title=worded(page.name), note=page.note, other=page.address) for page in pages[:SHOWN]
    ]


def _named_hits(desk: Desk, words: str) -> list[Hit]:
    """The titles hold names that users typed, so they are not worded."""
    pages = find_named_inside(desk, words)[: SHOWN * 2]
    return [Hit(title=page.name, note=page.note, other=page.address) for page in pages]


def _registers_by_content(rows: dict[type[Model], list[int]], terms: Sequence[str]) -> list[Hit]:
    """Return the remaining registers that have a matching row, in one query."""
    shown = {BY_SLUG[slug].model for slug in MATTERS}
    statements = []
    for register in REGISTERS:
        keys = rows.get(register.model, [])
        if keys and register.model not in shown:
            fields = indexed_fields()[register.model]
            matching = register.model._default_manager.filter(pk__in=keys).filter(
                _all_words_condition(register, terms)
            )
            matching = matching.exclude(pk__in=find_masked_matches(matching, fields, terms))
            register_hits = (
                matching.order_by()
                .annotate(book=Value(register.slug))
                .values_list("book", flat=True)
            )
            statements.append(register_hits.distinct())
    if not statements:
        return []
    slugs = (
        list(statements[0].union(*statements[1:], all=True).order_by())
        if statements[1:]
        else list(statements[0])
    )
    base_hit = Hit(title="", note="里面有这些字", other=" ".join(terms))
    return [replace(base_hit, title=worded(BY_SLUG[slug].label), slug=slug) for slug in slugs]


def _all_words_condition(register: Register, terms: Sequence[str]) -> Q:
    combined = Q()
    for word in terms:
        condition = Q(pk__in=[])
        for name in indexed_fields()[register.model]:
            condition |= Q(**{f"{name}__icontains": word})
        combined &= condition
    return combined


def _residents(desk: Desk, words: str) -> list[Hit]:
    entries = find_resident_rows(words, lookups_for(desk), desk.author) if desk.may_write else []
    return [
        Hit(
            title=shorten(title_of(entry)),
            note=f"{words} · {entry.register.label} {_hit(entry.register, entry.row).note}",
            slug=entry.slug,
            row=entry.row.pk,
        )
        for entry in entries
    ]


# The results page.


def _cleared(group: HitGroup) -> HitGroup:
    """The page marks the found words, which would split a name."""
    hide = current_reader().hide_people
    hits = [replace(hit, title=hide(hit.title), note=hide(hit.note)) for hit in group.hits]
    return replace(group, hits=hits)


@require_safe
def show_results(request: HttpRequest) -> HttpResponse:
    desk = get_desk(request)
    words = " ".join(request.GET.get("q", "").replace("\0", "")[:MAX_QUESTION_LENGTH].split())
    terms = words[:MAX_SEARCH_LENGTH].split()[:MAX_SEARCH_TERMS]
    answers = answer_questions(words, desk.town, desk.year)
    is_question = len(answers) > 1 or bool(answers and HOW_MANY.search(words))
    groups = []
    if terms and not is_question:
        records = search_all(desk.town, terms)
        is_answered = bool(records) or any(answer.is_sure for answer in answers)
        guide = find_in_guide(terms)
        groups = [
            HitGroup("文稿", "report", _page_hits(find_papers(desk, words))),
            HitGroup("使用说明", "book", [] if guide else _page_hits(find_advice(words))),
            HitGroup("相关内容", "search", [] if is_answered else _named_hits(desk, words)),
            HitGroup("功能", "list", _page_hits(find_pages(desk, terms))),
            HitGroup("群众（这次查看已记入操作记录）", "eye", _residents(desk, words)),
            *records,
            HitGroup("使用说明", "book", _page_hits(guide)),
        ]
    elif len(answers) == 1 and not answers[0].is_sure:
        groups = [HitGroup("相关内容", "search", _named_hits(desk, words))]
    context = {
        "desk": desk,
        "words": words,
        "groups": [_cleared(group) for group in groups if group.hits],
        "answers": answers,
        "unanswered": unanswered_parts(words, answers),
        "reply": sentence_to_copy(answers, desk.town),
    }
    return render(request, "desk/search/page.html", context)

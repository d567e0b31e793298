"""Find what a phrase names: deputies, villages, registers with their filters, and papers.

Every label is taken from the declaration of the thing itself, so a new register, choice or paper
is found without a list of words.
"""

import re
from collections.abc import Iterator, Mapping
from functools import cache
from typing import Any

from django.urls import reverse
from django.utils import timezone
from django.utils.http import urlencode

from daibiao.core.people.models import Mandate, Person
from daibiao.core.places.models import Home, Village
from daibiao.core.registers.register import Register
from daibiao.core.registers.standing import Standing
from daibiao.lib.date_text import format_day
from daibiao.office.dossier.overview import DOSSIER_GAPS, DossierGap
from daibiao.papers.elections.catalogue import TEMPLATES
from daibiao.papers.meetings import standing_texts
from daibiao.papers.reports.writing.outlines import BY_SLUG as REPORT_FORMS
from daibiao.records.catalogue import REGISTERS
from daibiao.records.congress.models.agenda import Topic
from daibiao.records.elections.models import Election
from daibiao.records.events.models import Event, EventKind
from daibiao.text.prose.periods import NamedPeriod, read_period
from daibiao.web.desk.access import Desk
from daibiao.web.desk.budget_review import offer_budget_review
from daibiao.web.desk.page_search import MIN_WORD_LENGTH, Page
from daibiao.web.desk.registers.facets import Names, build_facets, load_names
from daibiao.web.office_wording import worded

TWO_WORDS = 4  # characters of a label such as 学习培训
MIN_PART_OF_A_TITLE = 3  # characters; 报告 alone is part of too many
# The registers of what a deputy does between sessions, which `DossierGap.IDLE` is about.
DUTY_REGISTERS = frozenset({"activities", "trainings", "inspections", "receptions", "visits"})
_KIND_OF_BOOK = re.compile("(?:台账|登记簿?|记录|名册|发放表)$")
_NEGATION = re.compile("没|未|不(?![少错])")
_NEXT = re.compile("下一?[次回场]")
_LAST = re.compile("上一?[次回场]|最近一[次回场]")


def find_papers(desk: Desk, words: str) -> list[Page]:
    """Return the papers whose name the words hold, or are a part of."""
    pages = [
        Page(form.name, "起草", f"{reverse('report-new')}?source={slug}")
        for slug, form in REPORT_FORMS.items()
        if form.scope != "county" and form.is_for(desk.town) and _is_named(form.name, words)
    ]
    if not desk.town.is_street:
        pages += [*_meeting_papers(desk, words), *_election_papers(desk, words)]
    return pages


def _is_named(title: str, words: str) -> bool:
    shorter, longer = sorted((title, words), key=len)
    return title == words or (len(shorter) >= MIN_PART_OF_A_TITLE and shorter in longer)


def _meeting_papers(desk: Desk, words: str) -> Iterator[Page]:
    """A paper leads to the newest session that has it on its agenda, or else to the newest."""
    for key, label in standing_texts.NAMES.items():
        # 主持词：开幕 and 选票的说明 are parts of the papers 主持词 and 选票.
        title = label.partition("：")[0].removesuffix("的说明")
        if key in standing_texts.LETTERHEAD_KEYS or not _is_named(title, words):
            continue
        sessions = Event.objects.filter(township=desk.town, kind=EventKind.SESSION)
        sessions = sessions.exclude(standing=Standing.VOID).order_by("-held_on")
        with_paper = sessions.filter(agenda__topic=key).first() if key in Topic.values else None
        if key == Topic.BUDGET_REVIEW and (offer := offer_budget_review(desk.town)):
            with_paper = offer.session or with_paper
        if session := with_paper or sessions.first():
            address = reverse("meeting-papers", args=[session.pk])
            yield Page(title, f"会议文件 · {session.title}", address)
        else:
            yield Page(title, "会议文件 · 请先登记人代会", reverse("register", args=["sessions"]))
        return


def _election_papers(desk: Desk, words: str) -> Iterator[Page]:
    titles = [template.name for template in TEMPLATES if _is_named(template.name, words)]
    if titles:
        newest = Election.objects.filter(township=desk.town).exclude(standing=Standing.VOID).first()
        address = reverse("election-papers", args=[newest.pk]) if newest else reverse("elections")
        yield Page(max(titles, key=len), "换届选举的公告和表格", address)


def find_named_inside(desk: Desk, words: str) -> list[Page]:
    """Return the pages of the things that are named somewhere in the words, most specific first."""
    period = read_period(words, timezone.localdate())
    names = load_names(desk.town, (Person, Home, Village))
    # A home is called after its village, so it is taken out first.
    rest, homes = _take_names(period.rest, names[Home])
    rest, villages = _take_names(rest, names[Village])
    rest, persons = _take_names(rest, names[Person])
    places: Names = {Home: homes, Village: villages}
    registers = _find_registers(rest)
    pages = [*_deputies(persons), *_dossier_filters(rest, registers)]
    for register in registers:
        pages += _nearest_row(desk, register, rest)
        pages.append(_filtered_list(desk, register, rest, places, period))
    if not registers:
        pages += _places(places)
    return pages


def _take_names(words: str, names: Mapping[int, str]) -> tuple[str, dict[int, str]]:
    """Return the words without the names that they hold, and those names by key."""
    found: dict[int, str] = {}
    rest = words
    for name in sorted(set(names.values()), key=len, reverse=True):
        if len(name) >= MIN_WORD_LENGTH and name in rest:
            found |= {key: name for key in names if names[key] == name}
            rest = rest.replace(name, " ")
    return rest, found


@cache
def _register_words() -> dict[str, Register]:
    """Map words to registers. A whole name outranks the last half of one, and that the first."""
    whole: dict[str, Register] = {}
    last_halves: dict[str, Register] = {}
    first_halves: dict[str, Register] = {}
    for register in reversed(REGISTERS):
        subject = _KIND_OF_BOOK.sub("", register.label)
        for name in (subject, register.label, register.name, *register.import_hints.aliases):
            whole[name] = register
        if len(subject) == TWO_WORDS:
            first_halves[subject[:2]] = last_halves[subject[2:]] = register
    return first_halves | last_halves | whole


def _find_registers(words: str) -> list[Register]:
    known = _register_words()
    found = []
    for name in sorted(known, key=len, reverse=True):
        if name in words:
            found.append(known[name])
            words = words.replace(name, " ")
    return list({register.slug: register for register in found}.values())


def _deputies(persons: Mapping[int, str]) -> Iterator[Page]:
    mandates = Mandate.objects.filter(person__in=persons).order_by("pk")
    for person, mandate in dict(mandates.values_list("person", "pk")).items():
        yield Page(persons[person], "代表名册", reverse("row", args=["deputies", mandate]))
        yield Page(persons[person], "履职档案", reverse("dossier", args=[person]))


def _places(places: Names) -> Iterator[Page]:
    for key, name in places[Home].items():
        yield Page(name, worded("代表之家"), reverse("one-home", args=[key]))
    for key, name in places[Village].items():
        address = f"{reverse('register', args=['opinions'])}?village={key}"
        yield Page(name, "村 · 看群众意见", address)


def _dossier_filters(words: str, registers: list[Register]) -> Iterator[Page]:
    """Yield the filter that a question about what is missing means: 谁还没述职."""
    if not _NEGATION.search(words):
        return
    for gap, label in DOSSIER_GAPS.items():
        # 本届没有述职 is about 述职, and 基本情况不全 about 基本情况.
        subject = label.rpartition("没有")[2].removesuffix("不全").removesuffix("记录")
        is_about_duty = gap is DossierGap.IDLE and any(
            register.slug in DUTY_REGISTERS for register in registers
        )
        if subject in words or is_about_duty:
            yield Page(label, "履职档案", f"{reverse('dossiers')}?lack={gap}")


def _nearest_row(desk: Desk, register: Register, words: str) -> Iterator[Page]:
    """Yield the answer to 下次接待日 or 上次培训, if the register has such a row."""
    if not register.day:
        return
    today = timezone.localdate()
    rows = register.model._default_manager.filter(**{register.township: desk.town})
    rows = rows.filter(**{f"{register.standing}__in": (Standing.CONFIRMED, Standing.PLANNED)})
    if _NEXT.search(words):
        which = "下次"
        rows = rows.filter(**{f"{register.day}__gte": today}).order_by(register.day)
    elif _LAST.search(words):
        which = "上次"
        rows = rows.filter(**{f"{register.day}__lt": today}).order_by(f"-{register.day}")
    else:
        return
    for key, day in rows.values_list("pk", register.day)[:1]:
        title = f"{which}{worded(register.label)}：{format_day(day)}"
        yield Page(title, "台账", reverse("row", args=[register.slug, key]))


def _filtered_list(
    desk: Desk, register: Register, words: str, places: Names, period: NamedPeriod
) -> Page:
    """Return the register's list with each of its filters that the words name."""
    query: list[tuple[str, Any]] = []
    labels: list[str] = []
    # 未办结 holds the label 办结, and asks for the opposite.
    options_text = "" if _NEGATION.search(words) else words.replace(register.label, " ")
    for facet in build_facets(register):
        if facet.linked:
            picked = {str(key): name for key, name in places.get(facet.linked, {}).items()}
        elif facet.name == "month":
            picked = {month: label for month, label in facet.options if month in _months(period)}
        else:
            picked = _named_option(facet.options, options_text)
            for label in picked.values():
                options_text = options_text.replace(label, " ")
        query += [(facet.name, value) for value in picked]
        labels += picked.values()
    if period.names_a_year and (year := period.year_from(desk.year)) != desk.year:
        if year not in {offered.year for offered in desk.years}:
            return Page(worded(register.label), "台账", reverse("register", args=[register.slug]))
        query.append(("year", year))
        labels.insert(0, f"{year}年")
    address = reverse("register", args=[register.slug])
    if not query:
        return Page(worded(register.label), "台账", address)
    title = f"{worded(register.label)}（{'、'.join(labels)}）"
    return Page(title, "台账", f"{address}?{urlencode(query)}")


def _named_option(options: tuple[tuple[str, str], ...], words: str) -> dict[str, str]:
    """Return the longest option that the words hold: 基本满意, not 满意."""
    for value, label in sorted(options, key=lambda option: len(option[1]), reverse=True):
        if len(label) >= MIN_WORD_LENGTH and label in words:
            return {value: label}
    return {}


def _months(period: NamedPeriod) -> list[str]:
    if not period.months:
        return []
    first, _, last = period.months.partition("-")
    return [str(month) for month in range(int(first), int(last or first) + 1)]

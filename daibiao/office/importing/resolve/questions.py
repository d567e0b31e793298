"""Raise the questions about a row that depend on other rows, registers or stored records."""

from collections.abc import Iterator
from dataclasses import dataclass, field
from datetime import date
from functools import cache
from typing import Any

from daibiao.core.people.models.mandates import Level
from daibiao.core.registers.columns import Kind
from daibiao.core.registers.register import Register
from daibiao.core.registers.rule_validation import value_at
from daibiao.core.registers.rules import (
    Check,
    HeadCountRule,
    ListLengthRule,
    Rule,
    UniqueRule,
    describe_excess,
)
from daibiao.core.registers.spans import is_running
from daibiao.core.registers.standing import Standing
from daibiao.lib.date_text import format_day, format_month
from daibiao.lib.names import ABSENCE, read_names
from daibiao.office.importing.detect.evidence import is_minor
from daibiao.office.importing.drafts.context import ImportContext, load_sources
from daibiao.office.importing.drafts.draft import LineAddress
from daibiao.office.importing.layouts.parsers.event_rows import ALL_DEPUTIES
from daibiao.office.importing.layouts.parsers.written_texts import ATTENDEES
from daibiao.office.importing.merge.baseline import Baseline
from daibiao.office.importing.merge.similarity import Similarity, compare_text
from daibiao.office.importing.resolve.builders.common import ResolvedLine, build_row
from daibiao.office.importing.resolve.builders.events import build_event, has_no_day
from daibiao.office.importing.resolve.builders.households import heads_of
from daibiao.office.importing.resolve.builders.roster import level_in_remark
from daibiao.office.importing.resolve.contrary_words import OTHERS_INCLUDED
from daibiao.office.importing.resolve.headcounts import PRESENT_FIELD_BY_SLUG, HeadcountIndex
from daibiao.office.importing.resolve.remark_facts import ROSTER_SLUG
from daibiao.office.parsing.flaws import NUMBER_FLAWS
from daibiao.office.parsing.formatting import format_suggestion
from daibiao.office.parsing.lines import (
    POSSIBLY_UNREAD_FACT,
    ImportLine,
    LineProblem,
    Name,
    ProblemSeverity,
    RowKind,
)
from daibiao.office.parsing.lookups.spelling import plain
from daibiao.office.parsing.origins import FROM_ANSWER, FROM_TITLE
from daibiao.office.parsing.values import as_text, first_of
from daibiao.records.catalogue import BY_CODE, BY_SLUG
from daibiao.records.events.models import EventKind
from daibiao.records.events.queries import CALLED
from daibiao.records.households.models.visits import are_near_heads

ROUGH_NUMBER_CODES = ("approximate_number", "not_a_number")
NOTHING = (None, "", ())
# a missing day has a question of its own, and an empty list says that there was nothing
ASKED_ELSEWHERE = frozenset({Kind.DATE, Kind.ITEMS})
SESSIONS_SLUG = "sessions"
STORED = LineAddress("", "", 0)
# unique key → each distinct text that uses it → the lines with that text
SourcesByKey = dict[tuple[Any, ...], dict[str, set[LineAddress]]]


@dataclass(slots=True)
class QuestionFinder:
    """Raises the questions about a row that need other rows, registers or stored records."""

    heads: HeadcountIndex
    known_facts: dict[str, SourcesByKey] = field(default_factory=dict)
    _in_office: dict[tuple[date, str], int] = field(default_factory=dict)

    def ask(self, line: ImportLine, resolved: ResolvedLine) -> list[LineProblem]:
        """Return further questions about a row, and add suggestions to those it already has."""
        self._suggest_exact_numbers(line, resolved)
        if resolved.standing == Standing.CONFIRMED:
            for rule in _head_count_rules(resolved.register):
                self._ask_about_head_count(rule, line, resolved)
                self._ask_who_came(line, resolved)
            if resolved.register == "visits":
                _ask_about_near_heads(line, resolved)
        missing = _check_required(line, resolved)
        if "person__birth" in line.values and is_minor(line, resolved.context.year):
            message, name = "不满 18 周岁，不能担任代表，请核对出生年月", "person__birth"
            missing.append(
                LineProblem(ProblemSeverity.WRONG, "under_age", message, name, line.cell(name))
            )
        if resolved.register == ROSTER_SLUG and (
            level := _ask_about_level(line, resolved) or _ask_about_second_seat(line, resolved)
        ):
            missing = [*(problem for problem in missing if problem.field != level.field), level]
        if resolved.register == SESSIONS_SLUG and not missing:
            missing += _ask_about_known_session(line, resolved)
        if missing:
            return missing
        return (
            list(self._check_rules(line, resolved))
            if resolved.standing == Standing.CONFIRMED
            else []
        )

    def _ask_about_head_count(
        self, rule: HeadCountRule, line: ImportLine, resolved: ResolvedLine
    ) -> None:
        """Add a question if the row counts more deputies than were in office that day.

        It replaces a question about the cell's number that suggests such a count.
        """
        name, days = rule.fields[0], line.values.get("event__held_on")
        doubts = [
            p for p in line.problems if p.field == name and p.kind is not ProblemSeverity.REPAIRED
        ]
        count = next((p.suggestion for p in doubts if p.suggestion), line.values.get(name))
        if not isinstance(count, int) or line.values.origin(name) is FROM_ANSWER:
            return
        if type(days) is tuple or any(doubt.code not in NUMBER_FLAWS for doubt in doubts):
            return  # the count of several days is their sum
        in_office = self._count_in_office(resolved.context, first_of(days))
        if message := describe_excess(count, in_office):
            line.problems[:] = [problem for problem in line.problems if problem not in doubts]
            text = next((doubt.text for doubt in doubts), str(count))
            line.doubt(rule.code, f"{message}。", field=name, suggestion=rule.advice, text=text)

    def _ask_who_came(self, line: ImportLine, resolved: ResolvedLine) -> None:
        """Suggest a count for "all deputies", and ask before counting a name off the roster."""
        context, name = resolved.context, BY_SLUG[resolved.register].head_count_field
        for problem in line.problems:
            if problem.field == name and ALL_DEPUTIES.fullmatch(problem.text):
                seated = self._count_in_office(
                    context, resolved.day("event__held_on"), context.level
                )
                remark, excuses = ABSENCE.subn("、", as_text(line.values.get("event__remark")))
                away = sum(context.people.is_known(excused.text) for excused in read_names(remark))
                problem.suggestion = seated - away * bool(excuses) if seated else None
                problem.written = problem.text
                problem.message = (
                    f"参加的是“{problem.text}”，没有写人数。按当天在任、没有请假的人数登记吗？"
                )
        names = line.facts.get(ATTENDEES, ())
        others = [
            person_name
            for person_name in names
            if not (context.people.is_known(person_name) or person_name in context.awaited)
        ]
        is_open = all(p.field != name or p.kind is ProblemSeverity.REPAIRED for p in line.problems)
        if context.has_roster and others and is_open and line.values.get(name) == len(names):
            message = f"“{'、'.join(others)}”不在代表名册中。人数只算代表，这一行有几名代表？"
            known, text = len(names) - len(others), str(len(names))
            line.doubt(OTHERS_INCLUDED, message, field=name, suggestion=known, text=text)

    def _count_in_office(self, context: ImportContext, day: date | None, level: str = "") -> int:
        """Count the deputies of one level or all, with the upload's rosters, which come first."""
        day = day or context.today
        if (day, level) not in self._in_office:
            seated = {
                person
                for (person, seat_level), seats in context.mandates.items()
                if level in ("", seat_level)
                if any(is_running(day, seat.started_on, seat.ended_on) for seat in seats)
            }
            self._in_office[day, level] = len(seated) + len(context.awaited)
        return self._in_office[day, level]

    def _suggest_exact_numbers(self, line: ImportLine, resolved: ResolvedLine) -> None:
        for problem in line.problems:
            if problem.code in ROUGH_NUMBER_CODES and problem.suggestion is None:
                answer = self._suggest_from_other_register(
                    line, resolved, problem
                ) or _suggest_from_total(line, problem)
                if answer is None and problem.code == "approximate_number":
                    answer = _suggest_as_written(line, problem)
                if answer:
                    problem.suggestion, problem.evidence = answer
                    asked = problem.message.rstrip("。")
                    problem.message = f"{asked}，建议改为{problem.suggestion}。"

    def _suggest_from_other_register(
        self, line: ImportLine, resolved: ResolvedLine, problem: LineProblem
    ) -> tuple[int, str] | None:
        if PRESENT_FIELD_BY_SLUG.get(resolved.register) != problem.field:
            return None
        head = self.heads.find_elsewhere(resolved.register, line)
        if head is None or head.came is None:
            return None
        return (
            head.came,
            f"{BY_SLUG[head.slug].import_hints.aliases[0]}：{head.title}实到{head.came}人",
        )

    def _check_rules(self, line: ImportLine, resolved: ResolvedLine) -> Iterator[LineProblem]:
        """Yield a question for each broken register rule; the reader has checked the sums."""
        register = BY_SLUG[resolved.register]
        rules = import_rules(resolved.register)
        if not rules:
            return
        row = resolved.made = build_row(resolved, register.model)
        doubted = {p.field for p in line.problems if p.kind is ProblemSeverity.DOUBTFUL}
        for rule in rules:
            if isinstance(rule, Check) and rule.holds(row):
                continue
            if doubted.isdisjoint(rule.fields) and self._is_broken(register, rule, resolved, row):
                yield _problem_for_rule(rule, row, line)

    def _is_broken(self, register: Register, rule: Rule, resolved: ResolvedLine, row: Any) -> bool:
        if isinstance(rule, UniqueRule):
            return self._is_duplicate(register, rule, resolved, row)
        if isinstance(rule, ListLengthRule):
            return not rule.holds(row, len(resolved.get(rule.listed) or ()))
        return isinstance(rule, Check) and not rule.holds(row)

    def _is_duplicate(
        self, register: Register, rule: UniqueRule, resolved: ResolvedLine, row: Any
    ) -> bool:
        """Whether a different record, stored or in this import, has the row's unique key."""
        key = tuple(value_at(row, path) for path in rule.same)
        if not key[0] or resolved.context.is_first_pass:
            return False
        own_text, line = plain(as_text(value_at(row, rule.unlike))), resolved.source
        lines_by_text = self._load_recorded(register, rule, resolved.context).setdefault(key, {})
        is_known = any(source != line for source in lines_by_text.get(own_text, ()))
        others = [
            text
            for text, lines in lines_by_text.items()
            if text != own_text
            and line not in lines
            and _shares_numbering(line, lines)
            and not _is_retyped(text, own_text, lines)
            and not (STORED in lines and line in resolved.context.paired_lines)
        ]
        lines_by_text.setdefault(own_text, set()).add(line)
        return bool(others) and not is_known

    def _load_recorded(
        self, register: Register, rule: UniqueRule, context: ImportContext
    ) -> SourcesByKey:
        """Return the stored records' source rows, by the rule's unique key and then by text."""
        if rule.code not in self.known_facts:
            table = register.model
            rows = table._default_manager.filter(
                **{register.township: context.township, register.standing: Standing.CONFIRMED}
            )
            lines = load_sources(table, context.township)
            facts: SourcesByKey = {}
            edits = Baseline(context.township.pk).edits(table) if lines else {}
            for pk, unlike, *key in rows.values_list("pk", rule.unlike, *rule.same):
                sources = facts.setdefault(tuple(key), {}).setdefault(plain(as_text(unlike)), set())
                sources |= {STORED, *lines.get(pk, ())}
                if imported := edits.get(pk, {}).get(rule.unlike):
                    facts[tuple(key)][plain(as_text(imported))] = sources
            self.known_facts[rule.code] = facts
        return self.known_facts[rule.code]


def _ask_about_near_heads(line: ImportLine, resolved: ResolvedLine) -> None:
    """Ask if a visited household head's name is one character off that of a known household."""
    village, households = resolved.get("village"), resolved.context.households
    for head in heads_of(resolved.get("head")):
        if (head, village and village.pk) in households:
            continue
        known = {name for name, at in households if not village or at in (village.pk, None)}
        near = sorted(name for name in known if are_near_heads(head, name))
        if near and head not in known:
            message = f"联系户里没有“{head}”，是不是“{'”或“'.join(near)}”？是另一户的，请照原样登记"
            offer = Name(near[0]) if len(near) == 1 else None
            line.doubt("head_unclear", message, field="head", suggestion=offer, written=head)


def _ask_about_level(line: ImportLine, resolved: ResolvedLine) -> LineProblem | None:
    """Return a question if a roster remark names another level (县代表), a second mandate."""
    remark = as_text(line.values.get("remark"))
    own = line.values.get("level") or (resolved.context.level.value,)
    own = (own,) if isinstance(own, str) else own
    named = level_in_remark(remark)
    more = [level for level in named if level not in (*own, *resolved.context.listed)]
    if not more:
        return None
    message, levels = "备注里写了别一级的代表，这位代表是哪几级的代表？", (*own, *more)
    cell = line.cell("remark")
    return LineProblem(
        ProblemSeverity.DOUBTFUL,
        "level_in_remark",
        message,
        "level",
        cell,
        levels,
        f"备注：{remark}",
    )


def _ask_about_second_seat(line: ImportLine, resolved: ResolvedLine) -> LineProblem | None:
    """Return a question if only the table's title gives a stored deputy a second level."""
    levels, context = line.values.get("level"), resolved.context
    if not levels or line.values.origin("level") is not FROM_TITLE:
        return None
    name = line.values.get("person__name")
    found = context.people.only(getattr(name, "text", ""))
    if found is None or found.person is None or not found.person.pk:
        return None
    seats = {level: context.mandates.get((found.person.pk, level), ()) for level in Level.values}
    held = tuple(level for level in seats if any(seat.pk for seat in seats[level]))
    if not held or {*levels} <= {*held}:
        return None
    old, new = (
        format_suggestion(line.register, "level", level_set) for level_set in (held, levels)
    )
    message = f"名册里已是{old}代表，按表名还要登记为{new}代表。是哪一级的代表？"
    cell = line.cell("person__name")
    return LineProblem(ProblemSeverity.DOUBTFUL, "second_seat", message, "level", cell, levels)


def _ask_about_known_session(line: ImportLine, resolved: ResolvedLine) -> list[LineProblem]:
    """Ask before a session that is recorded under its 届 and 次 is added again on another day."""
    context, name = resolved.context, "event__held_on"
    if context.is_first_pass or resolved.source in context.paired_lines:
        return []
    if resolved.standing != Standing.CONFIRMED or any(p.field == name for p in line.problems):
        return []
    title = resolved.text("event__title")
    known = context.event_lookup.numbered(title, EventKind.SESSION)
    if known is None or known.held_on is None or has_no_day(known) or known.standing not in CALLED:
        return []
    if known in context.event_lookup.on(build_event(resolved, EventKind.SESSION, title).held_on):
        return []
    when = (format_month if known.month_only else format_day)(known.held_on)
    message = (
        f"已有“{known.title}”，时间是{when}，再登记就是两次。"
        "是同一次会议的，请写同一天；改期的，请先改原来那一条"
    )
    return [LineProblem(ProblemSeverity.DOUBTFUL, "session_known", message, name, line.cell(name))]


def _is_retyped(stored: str, text: str, lines: set[LineAddress]) -> bool:
    """Return whether `text` fixes a typo in an imported record, wherever its row has moved."""
    return {STORED} < lines and compare_text(stored, text) is Similarity.LIKELY


def _shares_numbering(line: LineAddress, lines: set[LineAddress]) -> bool:
    """Whether the lines share one numbering; each sheet starts its own."""
    read = lines - {STORED}
    return not read or any(
        (source.file, source.sheet) == (line.file, line.sheet) for source in read
    )


@cache
def import_rules(slug: str) -> tuple[Rule, ...]:
    """Return the rules that an import checks; an exact duplicate is simply written once."""
    return tuple(
        rule
        for rule in BY_SLUG[slug].rules
        if isinstance(rule, ListLengthRule)
        or (isinstance(rule, Check) and rule.in_imports)
        or (isinstance(rule, UniqueRule) and rule.unlike)
    )


@cache
def _head_count_rules(slug: str) -> tuple[HeadCountRule, ...]:
    return tuple(rule for rule in BY_SLUG[slug].rules if isinstance(rule, HeadCountRule))


def _problem_for_rule(rule: Rule, row: Any, line: ImportLine) -> LineProblem:
    name = rule.fields[0]
    advice = (rule.advice or None, rule.evidence.format(row=row) or None)
    return LineProblem(
        ProblemSeverity.DOUBTFUL, rule.code, rule.describe(row), name, line.cell(name), *advice
    )


@cache
def required_fields(slug: str) -> tuple[str, ...]:
    """Return the required fields that have no question of their own."""
    register = BY_SLUG[slug]
    needed = [column for column in register.columns if column.required]
    return tuple(
        c.field
        for c in needed
        if c.kind not in ASKED_ELSEWHERE or (c.kind is Kind.ITEMS and c.field == register.title)
    )


def _check_required(line: ImportLine, resolved: ResolvedLine) -> list[LineProblem]:
    if line.kind in (RowKind.SECTION, RowKind.NUMBERS) or resolved.get("heads"):
        return []
    lacking = [
        name for name in required_fields(resolved.register) if resolved.values.get(name) in NOTHING
    ]
    if not lacking:
        return []
    asked = {problem.field for problem in line.problems}
    return [_missing_value_problem(line, resolved, name) for name in lacking if name not in asked]


def _missing_value_problem(line: ImportLine, resolved: ResolvedLine, name: str) -> LineProblem:
    register, context = resolved.register, resolved.context
    suggestion, why = BY_SLUG[register].column(name).import_hints.suggested
    if (register, name) == (ROSTER_SLUG, "level") and context.township.is_street:
        suggestion, why = context.level.value, "街道的名册，没有写层级的是县级人大代表"
    why = "" if name in line.facts.get(POSSIBLY_UNREAD_FACT, ()) else why
    words = f"没有写{_heading(line, name)}"
    if BY_SLUG[register].is_roll and (day := line.values.get("event__held_on")):
        words += f"（{format_suggestion(register, name, day)}）"  # each day had an event of its own
    return LineProblem(
        ProblemSeverity.DOUBTFUL, "missing_value", words, name, line.cell(name), suggestion, why
    )


def _heading(line: ImportLine, name: str) -> str:
    return BY_CODE[line.register].column(name).heading


def _suggest_as_written(line: ImportLine, problem: LineProblem) -> tuple[Any, str] | None:
    """Return (the parsed number, no evidence) as the suggestion for a rough count, or None."""
    number = line.values.get(problem.field)
    return (number, "") if number is not None else None


def _suggest_from_total(line: ImportLine, problem: LineProblem) -> tuple[int, str] | None:
    """Return the total less the other count, with its evidence, to replace a rough count.

    The two counts are a training's deputies and residents. None if it cannot be computed.
    """
    parts = {"deputies": "residents", "residents": "deputies"}
    total, other = line.values.get("attended"), line.values.get(parts.get(problem.field, ""))
    doubted = {doubt.field for doubt in line.problems}
    if not isinstance(total, int) or not isinstance(other, int) or parts[problem.field] in doubted:
        return None
    rest = total - other
    return (rest, f"本行合计{total}人，减去另一栏{other}人") if rest >= 0 else None

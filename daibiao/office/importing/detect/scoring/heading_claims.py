"""Assigns columns to one register's fields by heading, checked against the cells."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from functools import cache, lru_cache

from daibiao.core.registers.columns import Kind
from daibiao.office.importing.layouts.columns.match import SIGNATURE, RegisterMatch
from daibiao.office.importing.layouts.tables.clock_times import are_hours
from daibiao.office.importing.layouts.tables.column_fit import ColumnSample
from daibiao.office.parsing.choice_matching import match_choice_codes, parse_yes_no
from daibiao.office.parsing.clerical_columns import is_needless
from daibiao.office.parsing.headings import ColumnHeading, is_grouped_date, is_share
from daibiao.office.parsing.qualifiers import contradicts_field
from daibiao.office.parsing.schemas import (
    NEEDLESS,
    REMARK,
    SEQ,
    ImportField,
    RegisterSchema,
    heading_frequencies,
    schemas_by_code,
)
from daibiao.office.parsing.similarity import (
    MIN_HEADING_SIMILARITY,
    fields_like,
    heading_skeleton,
    is_due,
)
from daibiao.office.parsing.spelling import plain

UNIQUE_HEADING_WEIGHT = 3.0  # the weight of a heading that no other register knows
MIN_WEIGHT = 0.25
MIN_CERTAIN_FIT = 0.95
MIN_TICK_SHARE = 0.8
PLANNED_VALUE_PENALTY = 0.3
_REMARKS = re.compile(r"(?:备注|说明)$|(?:备注|[说注]明|附注)(?:内容|情况)$")
_COUNT_SUFFIX = re.compile(r"(?:人数|人次|户数|件数|次数|天数)$")
_VILLAGERS = ("群众", "村民", "选民", "居民", "农民", "农户")
_NEVER_TICKED = frozenset({Kind.PERSON, Kind.PERSONS, Kind.NAMES, Kind.VILLAGE, Kind.HOME})
_NON_STATE_KINDS = frozenset({Kind.TEXT, Kind.UNIT, *_NEVER_TICKED})
_mentions_ending = re.compile(r"终止|离任|卸任|免职|离职|退出|减少").search
_DONE = re.compile(r"落实|完成|兑现|到位|已|[办做执][到成好行]")
_ATTENDED = re.compile(r"到[场会]|出席|参[加与会]")


@dataclass(frozen=True, slots=True)
class _Claim:
    """A candidate pairing of a column with a field; `rank` orders a table's candidates.

    `known` means that the heading is one of the field's synonyms, so the pairing is valid whatever
    the cells contain.
    """

    weight: float
    heading: ColumnHeading
    field: ImportField
    known: bool
    rank: float

    def order(self) -> tuple[bool, float, int]:
        """Return the sort key, best first; yes/no columns and planned values rank lower."""
        is_yes_no = self.field.kind is Kind.CHOICE and self.heading.text.startswith("是否")
        # 应发金额 beside 实发金额 is not what was paid
        word, field_heading = self.heading.spellings[-1], self.field.heading
        is_planned = (is_due(word) or word.startswith("应")) and not (
            is_due(field_heading) or field_heading[0] == "应"
        )
        penalty = PLANNED_VALUE_PENALTY if is_planned else 0
        return is_yes_no, penalty - self.rank, self.heading.column


def match_headings(
    kind: RegisterSchema, headings: Sequence[ColumnHeading], cells: dict[int, ColumnSample]
) -> RegisterMatch:
    """Map a table's columns to one register's fields by heading; return the scored mapping."""
    claims = [claim for heading in headings for claim in _claims(kind, heading, cells)]
    match = RegisterMatch(kind)
    taken: set[int] = set()
    yielding = [claim for claim in claims if _yields_to_exact(claim, claims)]
    claims = [claim for claim in claims if claim not in yielding]
    outbid = match.outbid
    outbid.update(claim.heading.column for claim in yielding)
    for claim in sorted(claims, key=_Claim.order):
        column = claim.heading.column
        if column in taken or (column in outbid and not claim.known):
            continue
        if claim.field.name in match.columns:
            outbid.add(column)  # a second 承办单位 is no 协办单位, however alike the words are
            continue
        if claim.weight <= MIN_WEIGHT and not claim.known:
            continue
        taken.add(column)
        match.assign(claim.field, claim.heading, claim.weight)
    match.rest = [h for h in headings if h.column not in taken and plain(h.text) not in SEQ]
    return match


def _yields_to_exact(claim: _Claim, claims: Sequence[_Claim]) -> bool:
    """Whether a pairing loses to a column with the field's exact heading.

    It does if its heading only adds a prefix to that one: 建议办理单位 loses to 办理单位.
    """
    word, field = claim.heading.spellings[-1], claim.field
    if word in field.words:
        return False
    rivals = (other.heading.spellings[-1] for other in claims if other.field is field)
    return any(rival in field.words and word.endswith(rival) for rival in rivals)


def is_opposite_date(word: str, field: ImportField) -> bool:
    """Whether a heading names an end date while `field` is a date of another kind."""
    return (
        field.kind is Kind.DATE
        and bool(_mentions_ending(word))
        and not any(map(_mentions_ending, field.words))
    )


def unassign_contradicting_columns(match: RegisterMatch) -> None:
    """Unassign columns whose heading contradicts their field: 完成投资 is not 计划投资."""
    for name, heading in [*match.headings.items()]:
        field = match.kind.field(name)
        if field and _is_misqualified(match.kind, heading, field):
            match.free(name)


def _is_misqualified(kind: RegisterSchema, heading: ColumnHeading, field: ImportField) -> bool:
    """Whether a heading's qualifier (计划, 完成) contradicts an optional field.

    Always False for a required field or the row's date: there the user is asked instead.
    """
    is_needed = field.required or field.name == kind.day
    return not is_needed and contradicts_field(heading, field)


def unassign_tick_columns(match: RegisterMatch, cells: dict[int, ColumnSample]) -> None:
    """Unassign check-mark columns whose headings are options of one choice: 书面协议, 口头协议."""
    _unassign_first_option(match, cells)
    ticked = [
        (name, heading)
        for name, heading in match.headings.items()
        if (assigned := match.kind.field(name)) and assigned.kind is Kind.TEXT
        if _are_ticks(cells[heading.column].cells)
    ]
    if not ticked:
        return
    for field in match.kind.fields:
        if field.kind is Kind.CHOICE and field.name not in match.columns:
            words = [h.spellings[-1] for h in (*match.rest, *(h for _, h in ticked))]
            if (
                len({code for word in words for code in match_choice_codes(field.choices, word)})
                > 1
            ):
                for name, heading in ticked:
                    if match_choice_codes(field.choices, heading.spellings[-1]):
                        match.free(name)
                return


def _unassign_first_option(match: RegisterMatch, cells: dict[int, ColumnSample]) -> None:
    """Unassign a choice field whose column is one of several check-mark columns for it.

    For example 满意 beside 基本满意.
    """
    tick_columns = [h for h in match.rest if _are_ticks(cells[h.column].cells)]
    if not tick_columns:
        return
    for field in match.kind.fields:
        current = match.headings.get(field.name)
        if current is None or field.kind is not Kind.CHOICE:
            continue
        answers = [
            match_choice_codes(field.choices, h.spellings[-1]) for h in (current, *tick_columns)
        ]
        if answers[0] and len(set(answers) - {()}) > 1 and _are_ticks(cells[current.column].cells):
            match.free(field.name)


def _are_ticks(cells: Sequence[object]) -> bool:
    """Whether nearly all cells are a single character; a total may stand below them."""
    return bool(cells) and sum(len(str(cell)) == 1 for cell in cells) >= MIN_TICK_SHARE * len(cells)


def prefer_filled_date_column(match: RegisterMatch, cells: dict[int, ColumnSample]) -> None:
    """Move the row's date field to a date column without blanks: 活动日期, not 签到时间.

    It is unassigned if its column holds hours, or holds no dates while another column does.
    """
    day = match.kind.field(match.kind.day)
    current = match.headings.get(match.kind.day)
    if day is None or current is None:
        return
    samples = cells[current.column]
    if are_hours(samples.cells):
        match.free(day.name)  # 时间 over 8:30 of a day that stands over the table
        return
    if samples.cells and samples.fit(day) < MIN_WEIGHT:
        if any(cells[other.column].fit(day) >= MIN_CERTAIN_FIT for other in match.rest):
            match.free(day.name)  # 会期 over 2天 says how long
        return
    if not samples.blank_count:
        return
    for other in match.rest:
        sample = cells[other.column]
        if (
            other.spellings[-1] in day.words
            and not sample.blank_count
            and sample.fit(day) >= MIN_CERTAIN_FIT
        ):
            match.rest[match.rest.index(other)] = current
            match.assign(day, other, 0.0)
            return


def _claims(
    kind: RegisterSchema, heading: ColumnHeading, cells: dict[int, ColumnSample]
) -> list[_Claim]:
    """Return the candidate pairings of one column with the register's fields."""
    claims = []
    sample, candidates = cells[heading.column], _candidate_fields(kind.code, heading.spellings)
    chosen = max((weight for f, weight, _ in candidates if f.kind is Kind.CHOICE), default=0.0)
    # √ under 组长 is no name: who is ticked is one
    ticked = _are_ticks(sample.cells) and all(parse_yes_no(str(cell)) for cell in sample.cells)
    for field, weight, min_fit in candidates:
        if (ticked and field.kind in _NEVER_TICKED) or _is_false_friend(
            heading, field, weight, min_fit
        ):
            continue
        if _is_misqualified(kind, heading, field):
            continue
        # a remark may say anything, dates and numbers too
        is_remark = field.name.endswith("remark")
        if field.kind is Kind.TEXT and weight <= chosen and sample.is_repetitive:
            continue  # 调解成功 and 调解中 tell how it stands, not what it is about
        fitting = 1.0 if is_remark else sample.fit(field)
        if fitting >= min_fit and (is_remark or sample.is_plausible_for(field)):
            fitted = 0.15 + 0.85 * fitting
            # 户籍地址 is rarer than 所在村, and yet that is what the field is called
            is_field_name = heading.spellings[-1] in field.called and not is_grouped_date(
                heading.spellings
            )
            rank = max(weight, UNIQUE_HEADING_WEIGHT) if is_field_name else weight
            claim = _Claim(weight * fitted, heading, field, known=not min_fit, rank=rank * fitted)
            claims.append(claim)
    return claims


def _is_false_friend(
    heading: ColumnHeading, field: ImportField, weight: float, min_fit: float
) -> bool:
    """Whether a heading resembles a field's name but means something else."""
    word = heading.spellings[-1]
    signature = field.kind is Kind.PERSON and SIGNATURE.search(word)
    if min_fit and (signature or (field.kind in _NON_STATE_KINDS and word.endswith("状态"))):
        return True  # a signature names nobody, and a state is no description
    if (min_fit and is_opposite_date(word, field)) or (field.kind is Kind.DATE and heading.counts):
        return True
    counts = bool(min_fit) and field.kind is Kind.NUMBER
    if counts and _DONE.search(field.heading) and not _DONE.search(word):
        return True  # 措施数 is how many there are, not how many were carried out
    if counts and is_due(field.heading) and not is_due(word) and _ATTENDED.search(word):
        return True  # 代表到场 is who came, however like 代表总数
    of_all = counts and field.name in ("attended", "deputies") and word.startswith(_VILLAGERS)
    if of_all or (field.kind is Kind.MONEY and _COUNT_SUFFIX.search(word)):
        return True  # 群众参学人数 are not all who came, and 涉及人数 is no sum
    # 满意票占比 over 90% is no number of votes
    return field.kind is Kind.NUMBER and weight < 1 and is_share(heading)


@lru_cache(maxsize=65536)
def _candidate_fields(
    code: str, spellings: tuple[str, ...]
) -> tuple[tuple[ImportField, float, float], ...]:
    """Return (field, weight, minimum fit of the cells) for each field a heading may mean."""
    # an exact heading is not also matched loosely: 责任人 and 验收责任人
    known = spellings[-1] in known_headings(code) or is_needless(spellings[-1])
    known = known and not is_grouped_date(spellings)
    fields = []
    for field in schemas_by_code()[code].fields:
        if field.needs_heading and field.words.isdisjoint(spellings):
            continue
        # 签收日期 and 答复文号 are listed as days and numbers of something else.
        is_noted = spellings[-1] in schemas_by_code()[code].noted
        is_other = is_noted and (field.kind is Kind.DATE or field.name == "number")
        if weight := _exact_weight(field, spellings):
            fields.append((field, weight, 0.0))
        elif not (known or is_other) and (weight := _fuzzy_weight(code, field, spellings)):
            fields.append((field, weight, 0.6))
    return tuple(fields)


@cache
def known_headings(code: str) -> frozenset[str]:
    return (
        NEEDLESS
        | SEQ
        | frozenset().union(*(field.words for field in schemas_by_code()[code].fields))
    )


def _fuzzy_weight(code: str, field: ImportField, spellings: tuple[str, ...]) -> float:
    if field.name.endswith("remark"):
        return 0.3 if _REMARKS.search(heading_skeleton(spellings[-1])) else 0.0
    best = max(fields_like(word, code).get(field.name, 0.0) for word in spellings)
    return 0.3 + 1.5 * (best - MIN_HEADING_SIMILARITY) if best >= MIN_HEADING_SIMILARITY else 0.0


def _exact_weight(field: ImportField, spellings: tuple[str, ...]) -> float:
    """Return the weight of an exact heading: higher for rare words than for 时间 or 备注."""
    for rank, word in enumerate(spellings):
        if word in field.words:
            if word in REMARK or word in SEQ:
                return 0.3
            weight = 0.6 + 2.4 / heading_frequencies()[word] - 0.2 * rank
            return weight + (0.05 if word == plain(field.heading) else 0)
    return 0.0

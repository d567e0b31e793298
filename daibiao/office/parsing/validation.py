"""Validate a parsed line, using its remark and cell comments to set its status and suggest
fixes.
"""

import datetime as dt
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from daibiao.core.registers.columns import Kind
from daibiao.core.registers.rules import Sum
from daibiao.lib.date_ranges import Month, Span
from daibiao.lib.date_text import format_month
from daibiao.lib.dates import PartialDate
from daibiao.office.parsing.choice_matching import match_choice_codes
from daibiao.office.parsing.context_guesses import ContextGuesser
from daibiao.office.parsing.defaults import DefaultFiller
from daibiao.office.parsing.departed_people import drop_departed, has_value_of_type
from daibiao.office.parsing.evidence import NO_EVIDENCE, LineEvidence
from daibiao.office.parsing.flaws import (
    ASKED_ONCE_FLAWS,
    COPIED_TO_REMARK,
    DATE_FLAWS,
    EMPTIED_FLAWS,
    HIDDEN_ROW,
    HIDDEN_ROW_QUESTION,
    MESSAGES,
    NUMBER_FLAWS,
    WORD_FLAWS,
    non_blocking_notice,
)
from daibiao.office.parsing.formatting import format_for_message, labels_of
from daibiao.office.parsing.line_checks import (
    check_contradictions,
    check_multiple_entries,
    check_sums,
)
from daibiao.office.parsing.lines import ImportLine, LineStanding, WorkbookContext
from daibiao.office.parsing.origins import WHOLE_CELL, part_of
from daibiao.office.parsing.outcomes import find_state_evidence, infer_from_line
from daibiao.office.parsing.remarks import ParsedRemark
from daibiao.office.parsing.schemas import UNSURE, RegisterSchema, unsure_words
from daibiao.office.parsing.unclear_remarks import (
    check_attendance_remark,
    check_unclear_remark,
    check_unclear_title,
)
from daibiao.office.parsing.values import LAST_DAYS
from daibiao.office.parsing.words import plain_cell
from daibiao.office.parsing.years import infer_following_year, to_calendar_date, to_date_or_month
from daibiao.records.catalogue import BY_CODE

NAME_COLUMN_KINDS = (Kind.PERSON, Kind.PERSONS, Kind.NAMES)
_STANDING_BY_FACT = {"returned": LineStanding.RETURNED, "met_nobody": LineStanding.CANCELLED}
_EVENT_TITLE = "event__title"
_ATTENDANCE_FIELDS = ("visitors", "attended", "present", "deputies", "residents")
_DAYS_OF_AN_ANSWER = ("replied_on", "resulted_on")


def check_year_correction(
    line: ImportLine, name: str, heading_of: Callable[[str], str], remark: ParsedRemark
) -> None:
    """Ask about an otherwise valid date whose year the remark corrects: 年份有误，更正为2025年."""
    year, day = remark.year, line.values.get(name)
    has_problem = any(problem.field == name for problem in line.problems)
    if year is None or has_problem or not isinstance(day, dt.date) or day.year == year:
        return
    line.doubt(
        "year_typo",
        f"“{heading_of(name)}”写的是{day.year}年，备注更正为{year}年",
        field=name,
        suggestion=to_calendar_date(PartialDate(year, day.month, day.day), year),
        evidence=f"备注：{remark.text}",
    )


@dataclass
class ValueFlaw:
    """Something wrong with one value; ``likely`` is what the neighbours suggest."""

    field: str
    code: str
    note: str = ""
    likely: Any = None
    why: str = ""


def _ended_standing(ending_facts: tuple[str, ...], facts: dict[str, Any]) -> LineStanding | None:
    """Return the standing of an ended mandate, pairing or group, a refund or a failed visit."""
    ending = next((fact for fact in ending_facts if facts.get(fact)), "")
    if not ending:
        return None
    return _STANDING_BY_FACT.get(ending, LineStanding.ENDED)


def _has_attendance(line: ImportLine) -> bool:
    return any(isinstance(n := line.values.get(name), int) and n > 0 for name in _ATTENDANCE_FIELDS)


@dataclass
class LineValidator:
    """Validates the lines of one table."""

    kind: RegisterSchema
    workbook: WorkbookContext
    names: dict[str, str]
    neighbours: ContextGuesser
    table_words: str = ""

    def __post_init__(self) -> None:
        self.register = BY_CODE[self.kind.code]
        self.defaults = DefaultFiller(self.kind.code, self.workbook, self.table_words)
        self.sums = [rule for rule in self.register.rules if isinstance(rule, Sum)]
        self.lists = [field.name for field in self.kind.fields if field.kind in NAME_COLUMN_KINDS]

    def validate(self, line: ImportLine, flaws: list[ValueFlaw], evidence: LineEvidence) -> None:
        """Set the line's standing and facts, and add its problems."""
        self._set_standing(line, evidence)
        for flaw in flaws:
            if line.standing is LineStanding.CONFIRMED or flaw.code in EMPTIED_FLAWS:
                self._report_flaw(line, flaw, evidence)
            elif flaw.note and flaw.field not in line.values:
                line.unmapped_cells += (f"{self._heading_of(flaw.field)}：{flaw.note}",)
        if line.standing is LineStanding.CONFIRMED:
            if self.register.event_kind and (title := line.values.get(_EVENT_TITLE)):
                check_unclear_title(line, str(title))
            check_year_correction(line, self.kind.day, self._heading_of, evidence.remark)
            self._check_dates(line, evidence)
            if self.sums:
                check_sums(line, self.sums, evidence)
            check_multiple_entries(line, self.kind.day, self.register, evidence.remark.text)
            if (
                self.register.import_hints.product_fields
                or self.register.import_hints.ordered_dates
            ):
                check_contradictions(self.register, line, self.names)
        self.defaults.fill(line)
        if line.standing is LineStanding.CONFIRMED:  # after the defaults, which divide a total
            check_attendance_remark(line, evidence.remark, self.register)
        drop_departed(line, self.lists)

    def _set_standing(self, line: ImportLine, evidence: LineEvidence) -> None:
        if evidence is NO_EVIDENCE or not evidence.has_remarks:
            line.standing = self._standing(line, None)
        else:
            self._apply_evidence(line, evidence)
        if line.struck and line.standing is LineStanding.CONFIRMED:
            line.doubt(
                "strikethrough",
                "整行画了删除线，但没有写明原因，可能已作废",
                suggestion=LineStanding.VOID,
                evidence="单元格的删除线",
            )
        elif line.hidden and line.standing is LineStanding.CONFIRMED:
            # No evidence: a row that was filtered out looks like one that was put away.
            line.doubt(HIDDEN_ROW, HIDDEN_ROW_QUESTION, suggestion=LineStanding.CONFIRMED)

    def _apply_evidence(self, line: ImportLine, evidence: LineEvidence) -> None:
        remark = evidence.remark
        line.facts.update(remark.facts)
        for comment in (*evidence.comments.values(), *evidence.loose):
            for key, value in comment.facts.items():
                line.facts.setdefault(key, value)
        line.standing = self._standing(
            line, evidence.standing(of_a_plan=self.register.import_hints.exclude_drafts)
        )
        moved = next((words for words in (remark, *evidence.loose) if words.held_after_all), None)
        if line.standing is LineStanding.POSTPONED and remark.day and _has_attendance(line):
            line.standing, moved = LineStanding.CONFIRMED, remark  # 改到3月26日, and three came
        elif line.standing is LineStanding.POSTPONED and self._has_new_day(line, remark):
            line.standing = LineStanding.CONFIRMED
        if moved and line.standing is LineStanding.CONFIRMED:
            self._ask_about_new_date(line, moved)
        elif line.standing is LineStanding.CONFIRMED:
            check_unclear_remark(line, remark, self.register)

    def _has_new_day(self, line: ImportLine, remark: ParsedRemark) -> bool:
        """Whether people came on the row's day, which is not the one that the remark calls 原定."""
        day, planned = line.values.get(self.kind.day), remark.facts.get("first_planned")
        is_dated = isinstance(day, dt.date) and planned and planned.day and _has_attendance(line)
        return bool(is_dated) and self._date_from(ParsedRemark(day=planned), None) != day

    def _standing(self, line: ImportLine, standing: LineStanding | None) -> LineStanding:
        """Return the line's final standing; `standing` is the one that its remarks imply."""
        if line.facts and (
            ended := _ended_standing(self.register.import_hints.excluding_facts, line.facts)
        ):
            return ended
        if standing is LineStanding.VOID:
            return standing
        if standing:
            keeps = self.register.import_hints.ignore_other_remarks or line.facts.get("fate")
            # Beside a reply or a result, 摊位费已取消 is what was done.
            is_answered = any(map(line.values.get, _DAYS_OF_AN_ANSWER))
            keeps = keeps or (standing is LineStanding.CANCELLED and is_answered)
            # 预计12月完成 makes a plan of an event, but a project or a matter is on record already.
            has_progress = self.register.state or self.register.completion
            is_under_way = has_progress and not self.register.event_kind
            is_forecast = standing is LineStanding.PLANNED and "work_ahead" in line.facts
            keeps = keeps or (is_forecast and is_under_way)
            draft_elsewhere = (
                standing is LineStanding.DRAFT and not self.register.import_hints.exclude_drafts
            )
            if not keeps and not draft_elsewhere:
                return standing
        # 未入户 cancels a dated activity, but not a matter with its own state.
        undone = "not_done" in line.facts and self.register.day and not self.register.state
        is_cancelled = undone or line.values.get("state") == "cancelled"
        return LineStanding.CANCELLED if is_cancelled else LineStanding.CONFIRMED

    def _ask_about_new_date(self, line: ImportLine, remark: ParsedRemark) -> None:
        name = self.kind.day
        old = line.values.get(name)
        after = old if isinstance(old, dt.date) else None
        new = self._date_from(remark, after) if remark.day else None
        if new is not None and new == (old.first if isinstance(old, Span) else old):
            return
        line.doubt(
            "postponed_and_held",
            f"备注写“{remark.text}”：原定时间改了，后来已经举行，应按新时间统计",
            field=name,
            suggestion=new,
            evidence=f"备注：{remark.text}" if new else None,
        )

    def _report_flaw(self, line: ImportLine, flaw: ValueFlaw, evidence: LineEvidence) -> None:
        suggestion, source = self._suggest_from_row(line, flaw, evidence)
        if (stated := self._stated_choice(flaw)) and suggestion in (None, stated):
            line.values.set(flaw.field, stated, WHOLE_CELL)
            return
        if flaw.code == "missing_date" and flaw.field != self.kind.day and suggestion is None:
            return  # the step is done, and its day unknown
        if suggestion is None and flaw.code == "unknown_word":
            suggestion, source, sure = self.neighbours.guess(flaw.field, flaw.note)
            if sure and flaw.field != self.register.state:
                self._accept_guess(line, flaw, suggestion, source)
                return
        if suggestion is None and flaw.code == "category_ambiguous":  # 电话、微信
            suggestion, source = line.values.get(flaw.field), ""
        text = MESSAGES[flaw.code].format(name=self._heading_of(flaw.field), note=flaw.note)
        written = flaw.note if flaw.code in ASKED_ONCE_FLAWS else ""
        notice = non_blocking_notice(self.kind.code, flaw.field, flaw.code)
        if notice and not source:
            line.repair(flaw.code, text + notice, field=flaw.field, written=written)
            if flaw.code in COPIED_TO_REMARK:
                self._append_to_remark(line, flaw.note)
            elif flaw.code in ("unknown_word", "says_nothing", "not_read", "marked_number"):
                line.unmapped_cells += (f"{self._heading_of(flaw.field)}：{flaw.note}",)
            return
        if flaw.code == "unit_suspect" and suggestion is not None:
            text += f"，建议按{suggestion}元登记"
        elif suggestion is not None:
            text += f"，建议改为{self._label_of(flaw.field, suggestion)}"
        line.doubt(
            flaw.code,
            f"{text}。",
            field=flaw.field,
            suggestion=suggestion,
            evidence=source or None,
            written=written,
            text=flaw.note,
        )

    def _suggest_from_row(
        self, line: ImportLine, flaw: ValueFlaw, evidence: LineEvidence
    ) -> tuple[Any, str]:
        suggestion, source = self._find_correction(line, flaw, evidence)
        if suggestion is None and flaw.likely is not None:
            suggestion = flaw.likely
            source = flaw.why or find_state_evidence(line, flaw.field, suggestion, flaw.note)
        if suggestion is None and flaw.code in WORD_FLAWS:
            suggestion, source = self._infer_from_line(line, flaw)
        return suggestion, source

    def _stated_choice(self, flaw: ValueFlaw) -> str:
        """Return what a word means unless the row says more: 调解成功 is settled, or ""."""
        field = self.kind.field(flaw.field)
        if flaw.code != "unknown_word" or field is None or not field.choices:
            return ""
        meaning = unsure_words(field.choices).get(plain_cell(flaw.note), "")
        plainest = self.register.column(flaw.field).import_hints.inference.likeliest_final
        return plainest if meaning == f"{plainest}{UNSURE}" else ""

    def _accept_guess(self, line: ImportLine, flaw: ValueFlaw, value: Any, why: str) -> None:
        """Take a confident guess for an unlisted word; it is asked about if it moves a figure."""
        line.values.set(flaw.field, value, part_of(flaw.note, why))
        text = MESSAGES["read_as"].format(
            name=self._heading_of(flaw.field),
            note=flaw.note,
            means=self._label_of(flaw.field, value),
        )
        details = {"suggestion": value, "evidence": why, "written": flaw.note}
        line.repair("read_as", text, field=flaw.field, **details)

    def _heading_of(self, name: str) -> str:
        """Return the field's heading in this table, or else in its register."""
        own = self.kind.field(name)
        return self.names.get(name) or (own.heading if own else name)

    def _infer_from_line(self, line: ImportLine, flaw: ValueFlaw) -> tuple[Any, str]:
        field = self.kind.field(flaw.field)
        choices = field.choices if field else ""
        return infer_from_line(self.kind.code, flaw.field, flaw.note, line, choices)

    def _append_to_remark(self, line: ImportLine, words: str) -> None:
        """Preserve text of which only the count has a column."""
        name = next((field.name for field in self.kind.fields if field.name.endswith("remark")), "")
        line.values.set(name, "；".join(filter(None, (line.values.get(name), words))), WHOLE_CELL)

    def _label_of(self, name: str, value: Any) -> str:
        return labels_of(self.kind.code, name).get(value) or format_for_message(value)

    def _find_correction(
        self, line: ImportLine, flaw: ValueFlaw, evidence: LineEvidence
    ) -> tuple[Any, str]:
        for words, where in evidence.on(flaw.field):
            answer = self._correction_from(line, flaw, words)
            if answer is not None:
                return answer, f"{where}：{words.text}"
        return None, ""

    def _correction_from(self, line: ImportLine, flaw: ValueFlaw, remark: ParsedRemark) -> Any:
        code = flaw.code
        if code in NUMBER_FLAWS:
            return remark.heads if remark.heads is not None else remark.number
        if code == "unit_suspect":
            return remark.number
        if code in WORD_FLAWS:
            return self._choice(flaw.field, remark)
        if code == "year_typo" and remark.year and isinstance(flaw.likely, dt.date):
            return flaw.likely.replace(year=remark.year)
        if code in DATE_FLAWS and remark.day:
            return self._date_from(remark, self._anchor(line, flaw.field))
        return None

    def _choice(self, name: str, remark: ParsedRemark) -> str | None:
        field = self.kind.field(name)
        codes = (
            match_choice_codes(field.choices, remark.category) if field and field.choices else ()
        )
        return codes[0] if remark.category and len(codes) == 1 else None

    def _anchor(self, line: ImportLine, name: str) -> dt.date | None:
        first = line.values.get(self.kind.day)
        return first if name != self.kind.day and isinstance(first, dt.date) else None

    def _date_from(self, remark: ParsedRemark, after: dt.date | None) -> dt.date | Month | None:
        if remark.day is None:
            return None
        year = remark.day.year or infer_following_year(remark.day, after, self.workbook.year)
        return to_date_or_month(remark.day, year)

    def _check_dates(self, line: ImportLine, evidence: LineEvidence) -> None:
        if not has_value_of_type(line, Month):
            return
        for name, value in list(line.values.items()):
            own = self.kind.field(name)
            if isinstance(value, Month) and name in self.names and own and own.kind is Kind.DATE:
                self._report_month_only(line, name, value, evidence)

    def _report_month_only(
        self, line: ImportLine, name: str, month: Month, evidence: LineEvidence
    ) -> None:
        cutoff = self.workbook.cutoff
        whole = month if cutoff == month.last else None  # all of it counts
        days = (self._date_from(w, None) for w, _ in evidence.on(name) if w.day and w.day.day)
        exact = next((day for day in days if isinstance(day, dt.date)), None)
        text = f"“{self.names[name]}”只写了{format_month(month)}，没有写哪一天"
        is_up_to_cutoff = whole is not None and month.part in LAST_DAYS
        if cutoff and month.first <= cutoff <= month.last and not is_up_to_cutoff:
            source = evidence.remark.text or next((w.text for w in evidence.comments.values()), "")
            line.doubt(
                "month_only_at_cutoff",
                text + "，而统计截止日就在这个月里，要定下是哪一天。",
                field=name,
                suggestion=exact or whole,
                evidence=f"备注：{source}" if exact else "整个月都在统计期内" if whole else None,
            )
        else:
            line.repair("month_only", text + "，按当月登记。", field=name, suggestion=exact)

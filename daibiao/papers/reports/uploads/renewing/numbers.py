"""Replace the numbers of a past report with the current values of their statistics."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace

from daibiao.figures.codes import base_of, figure_of, require_figure, without_subject
from daibiao.figures.cut_off import counted_until
from daibiao.figures.register_queries.query import is_query
from daibiao.figures.subperiods import days_of
from daibiao.lib.numerals import to_number
from daibiao.papers.reports.reader.binding import NumberBinding, link_to
from daibiao.papers.reports.reader.tables.form_cells import (
    is_note_of_form,
    missing_percent_sign,
)
from daibiao.papers.reports.reader.wordings import unit_score
from daibiao.papers.reports.uploads.renewing.comparisons import (
    comparison_problem,
    past_report_value,
)
from daibiao.papers.reports.uploads.renewing.doubts import find_doubts
from daibiao.papers.reports.uploads.renewing.proposed_edit import UNCHECKED, TextEdit
from daibiao.papers.reports.uploads.renewing.report_context import ReportContext
from daibiao.papers.reports.uploads.renewing.standing_rules import is_standing_rule
from daibiao.papers.reports.values import (
    FigureValue,
    Values,
    format_for_slot,
    format_number,
)
from daibiao.text.prose.quantities.slots import Slot

_BACK_REFERENCE = re.compile(
    r"(?:这|该|上述|以上|前述)的?(?P<at>(?P<number>\d{1,6}|[两二三四五六七八九十百]{1,5})"
    r"(?P<unit>人次|户次|场次|[件条名人位个项起户次场期份]))"
)
_MAX_LOOKBACK = 600  # characters

_OVERSTATING_VERBS = {"opinions.on_spot": ("解决", "办结"), "opinions.concluded": ("解决",)}
_OF_MONTHS = re.compile(r"(?P<whole>[^@+]+)@in=(?P<months>\d+(?:-\d+)?)")
_OF_ONE_SESSION = re.compile(r"@in=\d{1,2}(?![\d-])|@of=session")


# Numbers that refer back to an earlier one (上述22件建议) and must change with it.


def bind_repeats(text: str, bindings: Sequence[NumberBinding]) -> Iterator[NumberBinding]:
    """Yield each back reference (上述22件) with the statistic of the number that it repeats."""
    taken = {binding.slot.start for binding in bindings}
    for match in _BACK_REFERENCE.finditer(text):
        start, end = match.span("at")
        near = [b for b in bindings if start - _MAX_LOOKBACK <= b.slot.start < start]
        same = [b for b in near if _is_repeated(b, match)]
        if same and start not in taken:
            first = same[-1]
            slot = replace(first.slot, start=start, end=end, text=match["at"], unit=match["unit"])
            yield replace(first, slot=slot)


def _is_repeated(binding: NumberBinding, reference: re.Match[str]) -> bool:
    slot = binding.slot
    return slot.value == to_number(reference["number"]) and bool(
        unit_score(reference["unit"], (slot.unit,))
    )


# Replacing the numbers.


def bindings_of(
    template: str, context: ReportContext, read: Sequence[NumberBinding] | None = None
) -> tuple[NumberBinding, ...]:
    """Return each number and blank of the template with its statistic, uncertain if in doubt.

    `read` gives the numbers and their statistics, if the template is not to be read again.
    """
    bindings = context.figures_in(template) if read is None else read
    checked = [*_reject_doubted(template, bindings, context)]
    checked = [_between_readings(binding, context) for binding in checked]
    quantities = [b for b in checked if b.figure or not counts_nothing(template, b)]
    return (*quantities, *bind_repeats(template, checked))


def _between_readings(binding: NumberBinding, context: ReportContext) -> NumberBinding:
    """Return the number unfilled, with choices, if it may mean statistics of different values.

    For a rate, the quotient of the counts beside it comes first: whoever reads the report will
    check the rate against them.
    """
    is_to_fill = binding.is_either and (binding.slot.is_placeholder or context.frame.year is None)
    first = context.values.get(binding.best)
    if binding.is_chosen or not (is_to_fill and first and first.value):
        return binding
    others = filter(None, map(context.values.get, binding.also_true))
    rivals = [other for other in others if other.value and other.value != first.value]
    if not rivals:
        return binding
    why = f"可以指{first.name}，也可以指{rivals[0].name}，两个数不同，请选一个"
    readings = [first.code, *(rival.code for rival in rivals)]
    if base := figure_of(require_figure(first.code).denominator):
        why = f"照前面两个数算，与台账的{first.name}不同：台账以{base.name}为基数，请选一个"
        readings.reverse()
    offers = tuple(dict.fromkeys((*map(link_to, readings), *binding.offers)))
    return replace(binding, figure=None, offers=offers, why=binding.why or why)


def counts_nothing(template: str, binding: NumberBinding) -> bool:
    """Whether a number is no count: it is in a standing rule, a form's footnote or an idiom.

    人手一份 is such an idiom.
    """
    is_set_phrase = bool(binding.selection.part) and binding.slot.text.startswith("一")
    is_note = is_note_of_form(template, binding.slot.start) and not binding.slot.is_placeholder
    return is_set_phrase or is_note or is_standing_rule(template, binding.slot)


def _reject_doubted(
    template: str, bindings: Sequence[NumberBinding], context: ReportContext
) -> Iterator[NumberBinding]:
    doubts = find_doubts(template, bindings, context)
    for binding in bindings:
        why = doubts.get(binding.slot.start)
        yield binding.rejected(why) if why else binding


def number_edit(binding: NumberBinding, context: ReportContext, template: str = "") -> TextEdit:
    """Return the edit that writes a number's current value, or flags it with the reason.

    With the `template`, a rate in a cell gets the % that its form lacks.
    """
    slot = binding.slot
    if last_years_text := past_report_value(binding, context.values):
        return TextEdit(start=slot.start, end=slot.end, text=last_years_text)
    counted, problem = (
        context.values.get(binding.figure or ""),
        withholding_reason(binding, context),
    )
    words = format_for_slot(slot, counted, binding.per) if counted and not problem else None
    if counted and words is not None:
        words += missing_percent_sign(template, slot.start, counted.unit)
        return TextEdit(
            start=slot.start, end=slot.end, text=words, figure=counted.code, per=binding.per
        )
    text = slot.text if slot.is_placeholder else slot.text + UNCHECKED
    return TextEdit(
        start=slot.start, end=slot.end, text=text, is_open=True, why=binding.why or problem
    )


def withholding_reason(binding: NumberBinding, context: ReportContext) -> str:
    """Return why a number is not filled with its statistic's value, or "" if nothing bars it."""
    counted = context.values.get(binding.figure or "")
    problem = (
        comparison_problem(binding, context.values)
        or _which_session_message(binding.slot, counted, context)
        or (counted.unfilled if counted else "")
        or _only_answered_message(binding, counted)
    )
    if problem:
        return problem
    if counted and counted.value is not None and not is_doubtful_zero(counted, context.values):
        return ""
    if counted and counted.value == 0 and binding.is_cell and _is_past_months(counted, context):
        return ""
    if counted and counted.value == 0:
        return f"台账里还没有登记{counted.name}，请先补登或导入"
    if binding.figure is None:
        return ""
    return f"{counted.name if counted else binding.figure}没有数：分母为零或还没有登记"


def _is_past_months(counted: FigureValue, context: ReportContext) -> bool:
    """Whether a statistic is for months that have begun, and is not 0 for the whole period."""
    match, period = _OF_MONTHS.fullmatch(counted.code), context.town.period
    whole = context.values.get(match["whole"]) if match else None
    if not (match and period and whole and whole.value):
        return False
    return days_of(match["months"], period).first <= counted_until(period)


def _only_answered_message(binding: NumberBinding, counted: FigureValue | None) -> str:
    """Return why "solved" (解决) is not filled from a statistic that also counts replies, or ""."""
    if counted is None or binding.is_chosen:
        return ""
    if binding.slot.verb not in _OVERSTATING_VERBS.get(base_of(counted.code), ()):
        return ""
    recorded = f"{counted.name}{format_number(counted.value or 0)}{counted.unit}"
    return f"台账记的是{recorded}，只作了答复、解释的也在内，解决了多少请核对"


def _which_session_message(slot: Slot, counted: FigureValue | None, context: ReportContext) -> str:
    """Return why one session's head count is not filled from the sum of several sessions, or "".

    Example: 应到代表58名.
    """
    if counted is None or counted.unit != "人次" or slot.unit not in {"名", "位"}:
        return ""
    held = context.values.get("sessions.held")
    is_one = (held is not None and held.value == 1) or bool(_OF_ONE_SESSION.search(counted.code))
    is_of_a_session = counted.code.startswith("sessions.")
    return "本年开了几次人代会，请写明是哪一次的人数" if is_of_a_session and not is_one else ""


def is_doubtful_zero(counted: FigureValue, values: Values) -> bool:
    """Return whether a filtered statistic may be 0 only because the records use other words.

    That is ruled out if each of its filters has rows in some other statistic of its register, and
    for a query, which is unknown unless its names are in use and its columns are filled.
    """
    base, *filters = without_subject(counted.code).split("@")
    if counted.value or not filters:
        return False
    if counted.value is None:
        return True
    register = f"{base.partition('.')[0]}."
    filtered = (code for code in values if "@" in code and code.startswith(register))
    in_use = {part for code in filtered if values[code].value for part in code.split("@")[1:]}
    return not (is_query(base) or in_use.issuperset(filters))

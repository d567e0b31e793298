"""Start a report from an earlier one, keeping which statistic each of its numbers states.

Last year's exported Word file, uploaded again with edits, is recognised sentence by sentence. A
live number (chip) keeps its statistic however its words would be read. A typed number is asked for
again, since the user saw the counted value and did not take it.
"""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from typing import NamedTuple

from daibiao.figures.codes import AS
from daibiao.lib.periods import Period
from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.drafts.draft import MARKS, Chip, Draft, Paragraph, PlacedChip
from daibiao.papers.reports.drafts.edits import Edit, apply_edits
from daibiao.papers.reports.drafts.fields import ValueLink
from daibiao.papers.reports.links import Link, LinkAuthor
from daibiao.papers.reports.reader.binding import NumberBinding
from daibiao.papers.reports.uploads.renewing.names import HOMES_FIGURE, TOWN_FIGURE, name_edits
from daibiao.papers.reports.uploads.renewing.period_words import (
    find_stale_times,
    is_same_part_of_year,
)
from daibiao.papers.reports.uploads.renewing.proposed_edit import UNCHECKED, TextEdit
from daibiao.papers.reports.uploads.renewing.report_context import ReportContext
from daibiao.papers.reports.values import factor_of
from daibiao.text.prose.document import parse
from daibiao.text.prose.quantities.blanks import NameBlank
from daibiao.text.prose.quantities.slots import Slot

TYPED = "上次是人工填报的，请核对今年的数"
NO_LIST = "这段时间台账里没有可填的名称或日期"
NONE_LISTED = "（无）"
NOT_VERIFIABLE = "写的是全部都做到了，台账里对不出来，请核对"
_OF_ALL = re.compile(r"[^，。；、\d\n]{0,8}(?:全部|均|都)")
_REPEATED_MARK = re.compile(f"({MARKS.pattern})\\1+")


type FigureInSentence = tuple[int, int, str, str]  # start, end, code, and the 万 that divides it


class SentenceKey(NamedTuple):
    """A key that identifies a sentence: its heading, the sentence before it, and its text."""

    heading: str
    before: str
    sentence: str


@dataclass(frozen=True)
class EarlierReport:
    """A report written in this installation, with its period."""

    draft: Draft
    period: Period

    @property
    def chosen(self) -> Iterator[PlacedChip]:
        """The live values (chips) whose statistics can be counted for another period."""
        for placed in self.draft.chips:
            chip = placed.chip
            if not chip.cites_record and (chip.is_number or not _counts(chip)):
                # the months of the old report narrowed nothing, and would narrow the new one
                code = re.sub(rf"@in={_months(self.period)}(?![\d-])", "", chip.code)
                yield replace(placed, chip=replace(chip, code=code))

    @property
    def template(self) -> Document:
        """The text to update, with only the `chosen` live values; other numbers count as typed."""
        plain = Document(self.draft.without_chips())
        chosen = apply_edits(plain, (Edit(one.start, one.end, (one.chip,)) for one in self.chosen))
        return _with_typed(chosen, [(0, len(self.draft.text))])


def with_signed_figures(
    document: Document, signed: Iterable[EarlierReport], period: Period
) -> Document:
    """Return the document with live values restored in each sentence that a signed report has.

    The sentence must have the same heading and predecessor there.
    """
    known = _index_sentences(
        (report for report in signed if is_same_part_of_year(report.period, period)), period
    )
    draft = document.draft
    same = [(span, known[key]) for key, span in _sentences(draft.text) if key in known]
    edits = (
        Edit(at + start, at + end, (Chip(code, draft.text[at + start : at + end], per),))
        for (at, _), figures in same
        for start, end, code, per in figures
        if not draft.chips_over(at + start, at + end)
    )
    return _with_typed(apply_edits(document, edits), [span for span, _ in same])


def _with_typed(document: Document, spans: Iterable[tuple[int, int]]) -> Document:
    """Return the document with the spans flagged so that their plain numbers count as typed."""
    links = (ValueLink(start, end, "", Link(LinkAuthor.CLERK)) for start, end in spans)
    return replace(document, fields=(*document.fields, *links))


def _index_sentences(
    reports: Iterable[EarlierReport], period: Period
) -> dict[SentenceKey, tuple[FigureInSentence, ...]]:
    """Map each unambiguous sentence to the statistics in it, with offsets from its start."""
    readings: dict[SentenceKey, set[tuple[FigureInSentence, ...]]] = {}
    for report in reports:
        figures = [placed for placed in report.chosen if placed.chip.code != TOWN_FIGURE]
        for key, (start, end) in _sentences(report.draft.text):
            own = (
                (placed.start - start, placed.end - start, placed.chip.code, placed.chip.per)
                for placed in figures
                if start <= placed.start and placed.end <= end
            )
            if not any(find_stale_times(key.sentence, report.period, period)):
                readings.setdefault(key, set()).add(tuple(own))
    return {key: variants.pop() for key, variants in readings.items() if len(variants) == 1}


def _sentences(text: str) -> Iterator[tuple[SentenceKey, tuple[int, int]]]:
    heading = before = ""
    for start, end, sentence in parse(text).sentences:
        yield SentenceKey(heading, before, sentence), (start, end)
        is_heading = "\t" not in sentence and not text.startswith(("。", "！", "？"), end)
        heading, before = (sentence, "") if is_heading else (heading, sentence)


def _months(period: Period) -> str:
    return "-".join(dict.fromkeys(str(end.month) for end in (period.first, period.last)))


def without_repeated_marks(draft: Draft) -> Draft:
    """Return the draft with each run of identical review marks (【待核】) reduced to one."""

    def collapsed(paragraph: Paragraph) -> Paragraph:
        pieces = (
            _REPEATED_MARK.sub(r"\1", p) if isinstance(p, str) else p for p in paragraph.pieces
        )
        return replace(paragraph, pieces=tuple(pieces))

    return Draft(tuple(map(collapsed, draft.paragraphs)))


def _counts(chip: Chip) -> bool:
    """Whether a live value (chip) is a counted number, not a name or a list of names or days."""
    return chip.code not in {TOWN_FIGURE, HOMES_FIGURE} and AS not in chip.code


def with_chosen_figures(template: Document, read: Iterable[NumberBinding]) -> list[NumberBinding]:
    """Return the numbers `read`, each with the statistic chosen for it in the template, if any."""
    draft = template.draft
    unmatched = {placed.start: placed for placed in draft.chips if _counts(placed.chip)}
    bindings = []
    for binding in read:
        slot = binding.slot
        touched = draft.chips_over(slot.start, slot.end)
        if not touched:
            is_settled = any(
                linked.start <= slot.start < linked.end for linked in template.linked_values
            )
            is_typed = is_settled and binding.figure and not slot.is_placeholder
            bindings.append(binding.rejected(TYPED) if is_typed else binding)
            continue
        has_more_digits = any(map(str.isdigit, draft.text[touched[0].end : slot.end]))  # 3至5名
        if len(touched) == 1 and slot.start in unmatched and not has_more_digits:
            bindings.append(_rebind(draft.text, binding, unmatched.pop(slot.start).chip))
    alone = (_bound_to(_slot(draft.text, placed), placed.chip) for placed in unmatched.values())
    return sorted([*bindings, *alone], key=lambda b: b.slot.start) if unmatched else bindings


def _rebind(text: str, binding: NumberBinding, chosen: Chip) -> NumberBinding:
    """Return the number with the statistic chosen earlier; unfilled if "all" (全部, 均) follows.

    Last year's claim that all were done may no longer hold.
    """
    restored = replace(_bound_to(binding.slot, chosen), words=binding.words)
    if binding.figure == chosen.code and not (chosen.per or binding.per):
        restored = replace(binding, is_chosen=True)
    return restored.rejected(NOT_VERIFIABLE) if _OF_ALL.match(text, binding.slot.end) else restored


def _bound_to(slot: Slot, chosen: Chip) -> NumberBinding:
    per = chosen.per if factor_of(slot) == 1 else ""
    return NumberBinding(slot=slot, figure=chosen.code, is_chosen=True, per=per)


def _slot(text: str, chosen: PlacedChip) -> Slot:
    """Return the parsed form of a live number without a measure word, as in a cell or a chart."""
    per = chosen.chip.per if text.startswith(chosen.chip.per, chosen.end) else ""
    number = text[chosen.start : chosen.end]
    return Slot(
        start=chosen.start,
        end=chosen.end + len(per),
        text=number + per,
        value=float(number),
        approx=False,
        unit=per,
        counted="",
        is_placeholder=False,
        verb="",
    )


def word_edits(template: Draft, context: ReportContext) -> Iterator[TextEdit]:
    """Yield edits that update the live names, lists and dates (chips) of the template."""
    text = template.text
    for chosen in (placed for placed in template.chips if not _counts(placed.chip)):
        start, end, code = chosen.start, chosen.end, chosen.chip.code
        words = context.known.town if code == TOWN_FIGURE else context.lists.get(code, NONE_LISTED)
        if code == HOMES_FIGURE and context.known.homes:
            homes = NameBlank(start=start, end=end, text=text[start:end], kind="home_names")
            yield from name_edits(text, [homes], context.known)
        elif words == NONE_LISTED:
            old = text[start:end] + UNCHECKED
            yield TextEdit(start=start, end=end, text=old, is_open=True, why=NO_LIST)
        else:
            yield TextEdit(start=start, end=end, text=words, figure=code)

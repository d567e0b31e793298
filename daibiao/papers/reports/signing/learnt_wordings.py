"""Learn from a signed paper which statistic each phrase means; filters are not remembered."""

from collections.abc import Iterator, Mapping
from dataclasses import replace

from daibiao.core.registers.author import Author
from daibiao.figures.codes import base_of, figure_of, measure_of, without_subject
from daibiao.papers.reports.check_results import ValueVerdict
from daibiao.papers.reports.checking.linked_values import compare_linked
from daibiao.papers.reports.checking.reading import PaperReader, read_paper
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.facts.phrase_meanings import forget_phrase, remember_figure
from daibiao.papers.reports.facts.recent import recent_facts
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.facts.town_setting import town_setting
from daibiao.papers.reports.links import LinkAuthor, Links
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import document_of
from daibiao.papers.reports.reader.binding import register_of
from daibiao.papers.reports.reader.earlier_numbers import is_total
from daibiao.papers.reports.reader.paper import name_figures
from daibiao.papers.reports.reader.phrases import ChoiceSource, phrases_of
from daibiao.papers.reports.reader.wordings import OCCASIONS, SUBSETS
from daibiao.text.prose.document import parse


def learn_wordings(report: Report, draft: Draft, by: Author) -> None:
    """Remember, for later papers, the statistic that the clerk chose for each signed phrase.

    A phrase is forgotten instead if the unfiltered statistic would not reproduce the clerk's choice
    in this text: the filter then came from the clerk's own knowledge, and a wrong number would be
    filled in.
    """
    if report.township is None or not document_of(report).links:
        return
    text, facts = draft.text, recent_facts(ReportScope.of_report(report))
    slots = parse(text).slots
    chosen = {
        slot.start: code
        for start, end, code in _choices(read_paper(draft, facts), document_of(report).links)
        for slot in slots
        if slot.start < end and start < slot.end
    }
    worded = zip(slots, phrases_of(text, slots), strict=True)
    phrases = {slot.start: phrase for slot, phrase in worded if phrase and slot.start in chosen}
    if not phrases:
        return
    measures = {phrase: _measure_for(phrase, chosen[start]) for start, phrase in phrases.items()}
    missed = {phrases[at] for at in _not_read_back(facts, text, chosen, measures) if at in phrases}
    for phrase, measure in measures.items():
        if measure and phrase not in missed:
            remember_figure(township=report.township, phrase=phrase, code=measure, by=by)
        else:
            forget_phrase(township=report.township, phrase=phrase, by=by)


def _choices(reader: PaperReader, links: Links) -> Iterator[tuple[int, int, str]]:
    """Yield (start, end, statistic code) for each value whose source the clerk chose singly.

    The code is "" for a calculation, a record's value, and a number that differs from its link.
    """
    for key, link in links.items():
        place = reader.places.get(key)
        if place is None or place.is_blank or link.linker is not LinkAuthor.CLERK:
            continue
        if link.is_in_bulk:
            continue
        code = link.operands[0].key if link.operands and not link.formula else ""
        value = compare_linked(place.mention, link, reader.period.records)
        agrees = value is not None and value.verdict is ValueVerdict.AGREES
        yield *place.span_in(reader.draft), code if agrees and figure_of(code) else ""


def _measure_for(phrase: str, code: str) -> str:
    """Return the unfiltered statistic's code to remember for a phrase linked to `code`, or "".

    Some statistics are themselves a part of another. 收集意见□条 behind 接待日 is linked to the
    opinions of reception days, and by its own words counts all opinions.
    """
    measure = measure_of(code)
    alone = "".join(binding.best for binding in name_figures(phrase.replace("□", "XX"))[:1])
    is_subset = measure in SUBSETS and register_of(alone) == register_of(measure)
    of_occasions = {base_of(meant) for (_, whole), meant in OCCASIONS.items() if whole == alone}
    return alone if (is_subset and is_total(alone)) or measure in of_occasions else measure


def _not_read_back(
    facts: ReportFacts, text: str, chosen: Mapping[int, str], measures: Mapping[str, str]
) -> Iterator[int]:
    """Yield the offsets whose `chosen` statistic would not be found again from `measures` alone."""
    remembered = {phrase: {code: ChoiceSource.OWN} for phrase, code in measures.items() if code}
    town = replace(town_setting(facts.scope, facts.town_names, text), remembered=remembered)
    for binding in name_figures(text, town, {at: code for at, code in chosen.items() if code}):
        if (code := chosen.get(binding.slot.start)) is None:
            continue
        code, offered = without_subject(code), [*map(without_subject, binding.codes)]
        # A guess at the rows may come first, and says nothing against a choice of all of them.
        if code not in (offered if code in measures.values() else offered[:1]):
            yield binding.slot.start

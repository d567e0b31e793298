"""Remember which figure users chose for a phrase. It settles that phrase in later papers.

Choices are shared within a county, except filtered figures such as one village's.
"""

from django.db.models import Q

from daibiao.core.places.models import Township
from daibiao.core.registers.actions import delete, save
from daibiao.core.registers.author import Author
from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.codes import figure_of
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.links import Link
from daibiao.papers.reports.models import Meaning, Report
from daibiao.papers.reports.reader.phrases import (
    ChoiceSource,
    RememberedFigures,
    phrase_at,
    phrases_of,
)
from daibiao.text.prose.document import parse


def remembered_figures(township: Township) -> RememberedFigures:
    """Return the figures chosen per phrase: the town's own first, then the newest."""
    scope = Q(township=township)
    if township.county_id:
        scope |= Q(township__county=township.county_id)
    meanings = Meaning.objects.filter(scope).order_by("-said_at", "-pk")
    rows = meanings.values_list("phrase", "code", "township")
    choices: dict[str, dict[str, ChoiceSource]] = {}
    for phrase, code, town in sorted(rows, key=lambda row: row[2] != township.pk):
        if code in BY_CODE or (town == township.pk and figure_of(code)):
            source = ChoiceSource.OWN if town == township.pk else ChoiceSource.COUNTY
            choices.setdefault(phrase, {}).setdefault(code, source)
    return choices


def remember_figure(*, township: Township | None, phrase: str, code: str, by: Author) -> None:
    """Store the town's latest choice; a county's is not stored. Raises NotAllowed."""
    if township is None or not phrase or figure_of(code) is None:
        return
    existing = Meaning.objects.filter(township=township, phrase=phrase).first()
    if existing and existing.code == code:
        return
    row = existing or Meaning(township=township, phrase=phrase)
    row.code, row.said_by = code, by.name
    save(row=row, township=township.pk, by=by)


def remember_link(report: Report, text: str, start: int, link: Link, by: Author) -> None:
    """Remember a total that the clerk chose for the number at this offset.

    Any other choice withdraws the total that was chosen earlier for these words.
    """
    if link.is_in_bulk:
        return
    phrase = phrase_at(text, start)
    if len(link.operands) == 1 and not link.formula and figure_of(link.operands[0].key):
        remember_figure(township=report.township, phrase=phrase, code=link.operands[0].key, by=by)
    elif town := report.township:
        delete(rows=Meaning.objects.filter(township=town, phrase=phrase), township=town.pk, by=by)


def guessed_chips(draft: Draft, township: Township | None) -> set[int]:
    """Return the offsets of a renewed draft's numbers whose figures nobody has chosen."""
    chosen, slots = remembered_figures(township) if township else {}, parse(draft.text).slots
    phrases = dict(zip((slot.start for slot in slots), phrases_of(draft.text, slots), strict=True))
    return {
        placed.start
        for placed in draft.chips
        if placed.chip.is_number
        and placed.chip.code not in chosen.get(phrases.get(placed.start, ""), {})
    }

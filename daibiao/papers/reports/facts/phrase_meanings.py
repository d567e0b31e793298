"""Store which statistic a phrase meant in a signed paper, so later papers read it the same.

The townships of a county share these meanings.
"""

from django.db.models import Q

from daibiao.core.places.models import Township
from daibiao.core.registers.actions import delete, save
from daibiao.core.registers.author import Author
from daibiao.figures.codes import figure_of, measure_of
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.models import Meaning
from daibiao.papers.reports.reader.phrases import (
    ChoiceSource,
    RememberedFigures,
    phrases_of,
)
from daibiao.text.prose.document import parse


def remembered_figures(township: Township) -> RememberedFigures:
    """Map each phrase to the statistic codes chosen for it and who chose them; this town first.

    Choices of the county's other towns follow, the newest first.
    """
    scope = Q(township=township)
    if township.county_id:
        scope |= Q(township__county=township.county_id)
    meanings = Meaning.objects.filter(scope).order_by("-said_at", "-pk")
    rows = meanings.values_list("phrase", "code", "township", "is_signed")
    choices: dict[str, dict[str, ChoiceSource]] = {}
    for phrase, code, town, is_signed in sorted(rows, key=lambda row: row[2] != township.pk):
        if figure_of(code):
            source = ChoiceSource.OWN if town == township.pk else ChoiceSource.COUNTY
            known = choices.setdefault(phrase, {})
            if known.get(code, ChoiceSource.UNSIGNED) is ChoiceSource.UNSIGNED:
                known[code] = source if is_signed else ChoiceSource.UNSIGNED
    return choices


def remember_figure(*, township: Township, phrase: str, code: str, by: Author) -> None:
    """Store which statistic a phrase meant in a signed paper. Raises NotAllowed.

    This replaces the township's earlier choice for the phrase.
    """
    existing = Meaning.objects.filter(township=township, phrase=phrase).first()
    if existing and existing.is_signed and existing.code == code:
        return
    row = existing or Meaning(township=township, phrase=phrase)
    row.code, row.is_signed, row.said_by = code, True, by.name
    save(row=row, township=township.pk, by=by)


def forget_phrase(*, township: Township, phrase: str, by: Author) -> None:
    """Delete the statistic that a township has stored for a phrase, if any. Raises NotAllowed."""
    rows = Meaning.objects.filter(township=township, phrase=phrase)
    delete(rows=rows, township=township.pk, by=by)


def guessed_chips(draft: Draft, township: Township | None) -> set[int]:
    """Return the offsets of a draft's live numbers whose statistic no person has chosen."""
    chosen, slots = remembered_figures(township) if township else {}, parse(draft.text).slots
    phrases = dict(zip((slot.start for slot in slots), phrases_of(draft.text, slots), strict=True))
    return {
        placed.start
        for placed in draft.chips
        if placed.chip.is_number
        and measure_of(placed.chip.code) not in chosen.get(phrases.get(placed.start, ""), {})
    }

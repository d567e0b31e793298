"""Collect the declarations in `wording/`, and look them up by record kind or register.

A kind is a named set of records that papers may cite, such as `solved_suggestion`. A record that
leaves its kind, as a suggestion does when it is reopened, no longer supports the words that cite
it.
"""

from datetime import date
from typing import Any

from daibiao.papers.reports.facts.wording import deputies, matters, meetings, office, supervision
from daibiao.papers.reports.facts.wording.declaration import RegisterWording
from daibiao.papers.reports.facts.wording.story_forms import WHOLE_SENTENCE_QUESTION, Questions
from daibiao.papers.reports.facts.wording.unregistered import OTHER_RECORDS, OWN_RECORDS
from daibiao.papers.reports.facts.wording.validation import collect_kinds
from daibiao.papers.reports.stories.sources import StorySource
from daibiao.papers.reports.stories.story import WHOLE, Story
from daibiao.records.catalogue import BY_SLUG

# The check lists a period's records in this order.
REGISTER_WORDINGS = (
    *matters.WORDINGS,
    *meetings.WORDINGS,
    *supervision.WORDINGS,
    *deputies.WORDINGS,
    *office.WORDINGS,
)
KINDS = collect_kinds(REGISTER_WORDINGS, OTHER_RECORDS | OWN_RECORDS)
WORDED_KINDS = tuple(name for name, kind in KINDS.items() if kind.line)
# The registers on whose records the clerk may write a whole sentence: opinions and suggestions.
MATTERS = frozenset(
    kind.register_slug for kind in KINDS.values() if "story_sentence" in kind.details
)
_BY_SLUG = {wording.slug: wording for wording in REGISTER_WORDINGS}
_DEFAULT_WORDING = RegisterWording("")


def wording_of(register_slug: str) -> RegisterWording:
    """Return how papers word a register's records; the defaults if nothing is declared."""
    return _BY_SLUG.get(register_slug, _DEFAULT_WORDING)


def widest_kind(name: str) -> str:
    """Return the record kind that describes this kind's rows: `opinion` for `closed_opinion`."""
    wording = wording_of(KINDS[name].register_slug)
    return wording.worded_kinds[0] if wording.first_kind_holds_all else name


def sources_of(row: Any, until: date) -> list[StorySource]:
    """Return a row's original problem and result texts as of `until`; [] if it is confidential."""
    for wording in REGISTER_WORDINGS:
        if wording.story_sources and isinstance(row, BY_SLUG[wording.slug].model):
            return [source for source in wording.story_sources(row, until) if source.text.strip()]
    return []


def questions_for(register_slug: str, story: Story | None = None) -> Questions:
    """Map each text the clerk may write on a record (problem, result…) to (label, example).

    If `story` has a ready-made sentence, that gets an input too, so that it can be corrected.
    """
    questions = wording_of(register_slug).story.questions
    if register_slug in MATTERS and story and story[WHOLE]:
        return {WHOLE: WHOLE_SENTENCE_QUESTION, **questions}
    return questions

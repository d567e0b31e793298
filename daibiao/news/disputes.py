"""Fill the form of a dispute from the news item that tells of it."""

from datetime import date

from daibiao.core.people.visibility import may_see
from daibiao.core.registers.author import Author
from daibiao.core.registers.personal_data import PersonalData
from daibiao.lib.date_text import format_day
from daibiao.news.event_types import STORY_REGISTER
from daibiao.news.proposal import read_text
from daibiao.office.entries.lookups import TownLookups
from daibiao.office.entries.register_row import RegisterRow
from daibiao.papers.reports.facts.material import note_of

MAX_FACT_SENTENCES = 3


def dispute_texts(
    story: RegisterRow, known: TownLookups, today: date, viewer: Author
) -> dict[str, str]:
    """Return the day, village, deputies and facts of a story's item, for one who may read it.

    The parties and the outcome are left to the clerk.
    """
    if story.slug != STORY_REGISTER or not may_see(
        viewer, PersonalData.WORKBOOK, known.township.pk
    ):
        return {}
    text = note_of(story).material
    villages = [village.name for village in known.villages if village.name in text]
    texts = {
        "found_on": format_day(story.row.issued_on) if text and story.row.issued_on else "",
        "village": villages[0] if len(villages) == 1 else "",
        "deputies": "、".join(known.called(one) for one in known.persons if one.name in text),
        "facts": "".join(read_text(text, known, today).source.sentences[:MAX_FACT_SENTENCES]),
    }
    return {name: words for name, words in texts.items() if words}

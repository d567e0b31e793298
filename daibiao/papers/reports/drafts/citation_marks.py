"""Find and remove the citations, such as ［12］, in a chat model's text."""

from daibiao.lib.chat_replies import without_markup
from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.drafts.draft import MARKS

_NUMBER = r"(?:依据|材料|\^|citation: ?)?[A-Za-z]?\d{1,6}\^?"
_NUMBERS = rf"(?:依据[：:])?{_NUMBER}(?:(?: ?[,，、;；~～—–-] ?| ){_NUMBER}){{0,60}}"
_INSIDE = rf" ?(?:(?:依据[：:]?)?无(?:依据)?|{_NUMBERS}) ?"
# Round brackets also number lists, so they count only at the end of a clause.
CITATION_MARK = lazy_re(
    rf"[\[［【〔〖{{｛]{{1,2}}({_INSIDE})[\]］】〕〗}}｝]{{1,2}}(?!第?\d+号)"
    rf"|(?<=[。！？”\]］)）])[（(]({_INSIDE})[)）](?! ?[^\s，。；（(\[［]{{0,40}}[；：])"
    rf"|(?<=\S)[（(]({_INSIDE})[)）](?=[，。；！？（(]|$)"
)


def without_citations(text: str, *, unless_in: str = "") -> str:
    """Return the text without citations such as ［29］, except those that `unless_in` also has."""
    return CITATION_MARK.sub(
        lambda mark: "" if mark[1] and mark[0] not in unless_in else mark[0], text
    )


def without_marks(words: str) -> str:
    """Return a line without markup, citations such as ［29］ and review marks such as 【待核】."""
    return MARKS.sub("", without_citations(without_markup(words)))

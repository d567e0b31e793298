"""Find possible names, personal numbers and private matters in a text, for a person to review.

These are guesses: they miss some names and mistake some words for names, so no stored text is
changed.
"""

import re
from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass
from enum import StrEnum

from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.name_finder import Span, Unspaced, without_spaces
from daibiao.lib.personal_numbers import find_numbers
from daibiao.lib.private_matters import PRIVATE_MATTER, is_private_matter
from daibiao.lib.surnames import COMMON, may_be_a_name
from daibiao.text.prose.introduced_names import (
    NOT_A_NAME,
    ROLE,
    SURNAME,
    is_ordinary_word,
    named_residents,
)
from daibiao.text.prose.name_tagger.names import find_names, is_tagger_available, tag_names

SOMEBODY = "一位村民"
MIN_NAME_LENGTH = 2
_AFTER_ROLE = lazy_re(f"(?:{ROLE})(?!{NOT_A_NAME})(?P<name>{SURNAME}[\u4e00-\u9fff]{{1,2}})")
_ENDS_WITH_ROLE = lazy_re(f"(?:{ROLE})\\s*$")
_BEFORE_ROLE = lazy_re(
    f"(?P<name>[{''.join(sorted(COMMON))}][\u4e00-\u9fff]{{1,2}})(?<![的位名龄寡难等和])"
    "(?:老人|大[爷娘妈伯叔婶]|[爷奶]{2})"
)
_ADDRESS = "先生|女士|阿[姨婆公]|大[爷娘妈姐伯叔婶]"
_ADDRESSED = lazy_re(f"[{''.join(sorted(COMMON))}][\u4e00-\u9fff]{{0,2}}(?:{_ADDRESS})")
_HALF_HIDDEN_NAME = lazy_re(f"{SURNAME}(?:某+|[*＊]+)")
_PLACE_SUFFIX = lazy_re("(?:村|社区|乡|镇|县|市|区|水库)$")
_AFTER_VILLAGE = lazy_re(r"(?:村|社区)(?=(?P<rest>\w.{1,15}))")
_DOUBTFUL_WORD = lazy_re("[我他她]家|家[里中]|本人|投诉")
_IN_NEED = lazy_re(
    "慰问|看望|困难(?:群众|家庭|户|学生|党员)|贫困|脱贫户|监测户|[低五无]保户?|特困|弱势|残疾"
    "|孤[儿寡]|留守|困境|困难儿童"
)


class HintKind(StrEnum):
    RESIDENT = "resident"  # certain: the records name this person
    NAME = "name"
    NUMBER = "number"
    PRIVATE = "private"  # a family's quarrel, illness or need, or a denunciation
    DOUBTFUL = "doubtful"  # often harmless


@dataclass(frozen=True, order=True)
class PrivacyHint:
    start: int
    end: int
    kind: HintKind


def hints_in(
    text: str, residents: Iterable[tuple[int, int]] = (), public: Collection[str] = ()
) -> list[PrivacyHint]:
    """Return the spans of possible names, numbers and private matters, in order and disjoint.

    `residents` are the spans at which the text has a name that the records hold. `public` are the
    names of deputies, villages and units, which need no hint. Without the tagger's weights, only
    the patterns give hints; whatever leaves the office is masked by `ClearedNews`, which refuses.
    """
    searched = text
    for name in sorted(_with_short_forms(public, text), key=len, reverse=True):
        searched = searched.replace(name, " " * len(name))
    spans = [
        *(match.span("name") for match in named_residents(searched)),
        *(match.span("name") for match in _after_role(searched)),
        *(match.span() for match in _HALF_HIDDEN_NAME.finditer(searched)),
        *(tagged_names(text, public) if is_tagger_available() else ()),
    ]
    found = [PrivacyHint(start, end, HintKind.RESIDENT) for start, end in residents]
    found += [PrivacyHint(start, end, HintKind.NAME) for start, end in spans]
    found += [
        PrivacyHint(number.start, number.end, HintKind.NUMBER) for number in find_numbers(text)
    ]
    for pattern, kind in (
        (PRIVATE_MATTER, HintKind.PRIVATE),
        (_DOUBTFUL_WORD, HintKind.DOUBTFUL),
    ):
        found += [PrivacyHint(*match.span(), kind) for match in pattern.finditer(searched)]
    disjoint: list[PrivacyHint] = []
    for hint in found:
        if all(other.end <= hint.start or hint.end <= other.start for other in disjoint):
            disjoint.append(hint)
    return sorted(disjoint)


def tagged_names(text: str, public: Collection[str]) -> list[Span]:
    """Return the spans in which the name tagger finds a person's name, outside `public` names."""
    spans = [
        (name.start, name.end)
        for name in tag_names(text)
        if without_spaces(text[name.start : name.likely_end]) not in public
    ]
    spans += (
        (start, end)
        for start, end in _names_after_villages(text, public)
        if all(end <= other_start or other_end <= start for other_start, other_end in spans)
    )
    return _outside_public_names(sorted(spans), text, public)


def _names_after_villages(text: str, public: Collection[str]) -> Iterator[Span]:
    """Yield the spans of the people's names that directly follow a known village's name.

    The tagger may not see where the village ends: in 临漳村史有才 it reads 村史.
    """
    villages = tuple(name for name in public if name.endswith(("村", "社区")))
    for match in _AFTER_VILLAGE.finditer(text):
        at = match.start("rest")
        if text.endswith(villages, 0, at):
            yield from ((at, at + end) for start, end in find_names(match["rest"]) if start == 0)


def introduced_names(text: str, public: Collection[str]) -> list[Span]:
    """Return the spans of names beside a resident's role (低保户) or a form of address (大爷)."""
    unspaced = Unspaced(text)
    matches = (*_after_role(unspaced.text), *_BEFORE_ROLE.finditer(unspaced.text))
    found = [match.span("name") for match in matches]
    found += (match.span() for match in _ADDRESSED.finditer(unspaced.text))
    spans = [*map(unspaced.as_written, found)]
    tagged = [*find_names(text)]
    # The patterns pass over a surname that is also a common word: 低保户向春梅.
    spans += (
        (start, end)
        for start, end in tagged
        if _ENDS_WITH_ROLE.search(text[:start]) and may_be_a_name(text[start:end])
    )

    def as_tagged(span: Span) -> Span:
        """Return the tagger's overlapping span, if any: a regex overshoots in 村民李强说."""
        return next((name for name in tagged if name[0] < span[1] and span[0] < name[1]), span)

    roster = {
        (name.start, name.end)
        for name in tag_names(text)
        if without_spaces(text[name.start : name.likely_end]) in public
    }
    return _outside_public_names(sorted({*map(as_tagged, spans)} - roster), text, public)


def _outside_public_names(spans: Iterable[Span], text: str, public: Collection[str]) -> list[Span]:
    """Return the spans that are not masked yet, with any public names cut out of them."""
    found = [(start, end) for start, end in spans if "某" not in text[start:end]]
    plain = without_spaces(text)
    names = _with_short_forms(public, plain) if found else ()
    outside = []
    for start, end in found:
        first, last = (len(without_spaces(text[:at])) for at in (start, end))
        if not any(name in plain[max(0, last - len(name)) : first + len(name)] for name in names):
            outside += _around_public_name((start, end), text, names)
    return outside


def _around_public_name(span: Span, text: str, public: Collection[str]) -> list[Span]:
    """Return the names on either side of a full public name in the span; without one, the span.

    Two characters may begin another's name: 王建 is not 王建国.
    """
    start, end = span
    for name in public:
        if len(name) > MIN_NAME_LENGTH and (at := text.find(name, start, end)) >= 0:
            sides = ((start, at), (at + len(name), end))
            return [(first, last) for first, last in sides if may_be_a_name(text[first:last])]
    return [span]


def may_expose_someone(text: str) -> bool:
    """Whether the text names a resident by role, gives a number or tells of a private matter.

    Names without a role do not count: nearly every news item names an official.
    """
    is_named = likely_resident(text) or _HALF_HIDDEN_NAME.search(text)
    return bool(is_named or is_private_matter(text) or [*find_numbers(text)])


def likely_resident(text: str) -> str:
    """Return the first name that has a resident's role beside it: 低保户周厚琼, 吴桂根老人."""
    match = next(_after_role(text), None) or _BEFORE_ROLE.search(text)
    return match["name"] if match else ""


def possible_residents(text: str, public: Collection[str] = ()) -> list[str]:
    """Return the possible names in each sentence that speaks of residents or of a private matter.

    Names in `public` are skipped. Other sentences name officials and places, and are ignored.
    """
    names = []
    for sentence in re.split("[。！？\n]", text):
        if likely := likely_resident(sentence):
            names.append(likely)
        if re.search(ROLE, sentence) or is_private_matter(sentence):
            hints = (hint for hint in hints_in(sentence, (), public) if hint.kind is HintKind.NAME)
            names += [sentence[hint.start : hint.end] for hint in hints]
    return [*dict.fromkeys(names)]


def _after_role(text: str) -> Iterator[re.Match[str]]:
    """Yield each possible name after a word such as "villager" (村民), except ordinary words.

    群众冷暖 and 农户安装 name nobody.
    """
    return (match for match in _AFTER_ROLE.finditer(text) if not is_ordinary_word(match["name"]))


def _with_short_forms(public: Collection[str], text: str) -> set[str]:
    """Return the public names found in the text, also without a suffix: 马家河 for 马家河村."""
    begun = [name for name in public if name[:MIN_NAME_LENGTH] in text]
    short = (_PLACE_SUFFIX.sub("", name) for name in begun)
    forms = {*begun, *(name for name in short if len(name) >= MIN_NAME_LENGTH)}
    return {name for name in forms if name in text}


def tells_of_need(text: str) -> bool:
    """Whether the text mentions people in need, or a visit to them."""
    return _IN_NEED.search(text) is not None

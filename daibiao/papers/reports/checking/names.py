"""Find the people, villages and units that a text names, also those that no register has."""

from collections.abc import Collection, Iterator
from functools import cache
from typing import NamedTuple

from rapidfuzz.distance import Hamming

from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.name_finder import NameFinder
from daibiao.lib.surnames import SURNAMES, may_be_a_name
from daibiao.papers.reports.check_results import ValueKind
from daibiao.papers.reports.checking.stock_wording import stock_words
from daibiao.text.prose.clauses import blanked
from daibiao.text.prose.segmentation import rarity
from daibiao.text.prose.words import words

MAX_COMMON_RARITY = 11.5
MAX_NAME_LENGTH = 3
_VILLAGE_SUFFIX = lazy_re("(?:村|社区)$")
_PLACE = lazy_re("([\u4e00-\u9fff]{2})(?:村|社区)")
_NO_PLACE = lazy_re(
    "[农乡全各本该每个到在入进走驻包联行政和及与的了等镇些一对为从向由于两通这那不出就又]"
)
_OF_ANY_VILLAGE = (*"组级里口规道社容内", "集体", "干部", "两委")
_KINDS_OF_VILLAGE = "贫困 脱贫 示范 自然 偏远 文明 试点 建制 周边 沿线 所有 其余"
_POST = "代表|同志|副?(?:主席|书记|镇长|乡长|主任)"
_AS = "[为任][镇乡]?(?:人大|人民政府|政府)?"
_BEFORE_POST = lazy_re(f"[\u4e00-\u9fff]{{2,4}}(?<![的等名位为任])(?=(?:等|{_AS})?(?:{_POST}))")
_LISTED = lazy_re(f"[\u4e00-\u9fff]{{2,3}}(?=带队|(?:、…{{2,4}}){{1,6}}等?(?:{_POST}))")
_AFTER_POST = lazy_re("(?<=主席|书记|镇长|乡长|主任)[\u4e00-\u9fff]{2,4}")
_OF_THE_TOWN = lazy_re("^(?:[镇乡]|街道)(?=...)")
_GOVERNING_BODIES = ("政府", "党委", "主席团", "人大", "办事处")
_SELDOM_SURNAMES = frozenset("于向和从全常连同应计时安成明万方都任由为有是党代要关解来年过家请位")


class FoundName(NamedTuple):
    kind: ValueKind
    start: int
    end: int
    name: str
    may_be_a_word: bool = False


class NameReader:
    """Finds one town's or county's people, villages and units in a text, and guesses at others.

    No name is read inside one of the `places`, such as the town's own.
    """

    def __init__(
        self,
        persons: Collection[str] = (),
        villages: Collection[str] = (),
        units: Collection[str] = (),
        places: Collection[str] = (),
    ) -> None:
        self._known: dict[str, tuple[ValueKind, str]] = {}
        for unit in sorted(units):
            # Any sentence may name the government, and a village's committee is that village.
            if not unit.endswith(_GOVERNING_BODIES) and not unit.startswith(tuple(villages)):
                short = _OF_THE_TOWN.sub("", unit)
                self._known[unit] = self._known[short] = (ValueKind.UNIT, short)
        for village in sorted(villages):
            self._known[village] = (ValueKind.VILLAGE, village)
            stem = _VILLAGE_SUFFIX.sub("", village)
            if not _is_common(stem) and not any(place[:-1] == stem for place in places):
                self._known[stem] = (ValueKind.VILLAGE, village)
        self._known |= {person: (ValueKind.PERSON, person) for person in persons}
        self._finder = NameFinder(self._known)
        full_names = (person for person in persons if len(person) == MAX_NAME_LENGTH)
        self._near_misses = {form for person in full_names for form in _with_a_gap(person)}
        self._village_stems = {_VILLAGE_SUFFIX.sub("", village) for village in villages}

    def find(self, text: str) -> Iterator[FoundName]:
        """Yield the registered names in the text, then the words that only look like names."""
        taken = [*self._finder.spans(text)]
        for start, end in taken:
            kind, name = self._known[text[start:end]]
            yield FoundName(kind, start, end, name)
        guesses = (
            (ValueKind.VILLAGE, _villages),
            (ValueKind.PERSON, _persons),
            (ValueKind.PERSON, self._misspelt),
        )
        for kind, guess in guesses:
            for start, end in dict.fromkeys(guess(blanked(text, taken))):
                taken.append((start, end))
                name = text[start:end]
                is_unsure = kind is ValueKind.VILLAGE and not self._is_near_a_village(name)
                yield FoundName(kind, start, end, name, is_unsure or _is_common(name[:2]))

    def _is_near_a_village(self, name: str) -> bool:
        """Whether the name differs by one character from one of the town's villages."""
        stem = _VILLAGE_SUFFIX.sub("", name)
        return any(Hamming.distance(stem, known) == 1 for known in self._village_stems)

    def _misspelt(self, text: str) -> Iterator[tuple[int, int]]:
        """Yield the spans of names one character off a known person's: 卢学斌 for 卢学彬."""
        for at in (at for at, sign in enumerate(text) if sign in SURNAMES):
            name = text[at : at + MAX_NAME_LENGTH]
            is_near = name.isalpha() and not self._near_misses.isdisjoint(_with_a_gap(name))
            if is_near and len(name) == MAX_NAME_LENGTH and _begins_name(text, at, at + len(name)):
                yield at, at + len(name)


def _with_a_gap(name: str) -> tuple[str, str]:
    return f"{name[:2]}?", f"{name[0]}?{name[2:]}"


@cache
def _ordinary_words() -> frozenset[str]:
    return stock_words().union(words("verbs"), words("roles/acts"), _KINDS_OF_VILLAGE.split())


def _villages(text: str) -> Iterator[tuple[int, int]]:
    """Yield the spans of what look like village names: two characters before 村 or 社区.

    A common word counts (幸福村) only if it is no verb and no kind of village (贫困村).
    """
    for match in _PLACE.finditer(text):
        start, end = match.span()
        if _is_common(match[0][1:3]) or _NO_PLACE.search(match[1]):
            continue
        runs_on = _is_common(text[end - 1 : end + 1]) or text.startswith(_OF_ANY_VILLAGE, end)
        is_at_head = start == 0 or text[start - 1] in "，。；：、到在赴"
        if _is_common(match[1]):
            is_name = not runs_on and match[1] not in _ordinary_words()
        else:
            is_name = is_at_head or not _is_common(text[start - 1 : start + 1])
        if is_name:
            yield start, end


def _persons(text: str) -> Iterator[tuple[int, int]]:
    """Yield the spans of names beside a job title, but not a surname inside a word: 提高代表."""
    for match in _BEFORE_POST.finditer(text):
        starts = range(max(match.start(), match.end() - MAX_NAME_LENGTH), match.end() - 1)
        first = next((at for at in starts if _begins_name(text, at, match.end())), None)
        if first is not None:
            yield first, match.end()
    yield from _listed_before(text)
    for match in _AFTER_POST.finditer(text):
        start = match.start()
        is_short = _is_common(text[start + 2 : start + 4])
        end = min(match.end(), start + (2 if is_short else MAX_NAME_LENGTH))
        if _begins_name(text, start, end):
            yield start, end


def _listed_before(text: str) -> Iterator[tuple[int, int]]:
    """Yield the spans of names in a list that ends in a job title: 郭占魁、……代表."""
    for match in _LISTED.finditer(text):
        starts = range(match.start(), match.end() - 1)
        first = next((at for at in starts if _begins_name(text, at, match.end())), None)
        if first is not None:
            yield first, match.end()


def _begins_name(text: str, at: int, end: int) -> bool:
    if text[at] not in SURNAMES or text[at] in _SELDOM_SURNAMES or not may_be_a_name(text[at:end]):
        return False
    return not any(_is_common(text[n : n + 2]) for n in (at - 1, at) if n >= 0)


def _is_common(word: str) -> bool:
    return len(word) > 1 and rarity().get(word, MAX_COMMON_RARITY + 1) <= MAX_COMMON_RARITY

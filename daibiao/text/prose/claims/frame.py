"""Apply what is known of a whole paper to its words: whose paper it is, and of which years."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace

from daibiao.lib.numerals import ONE_TO_TEN, to_number
from daibiao.text.prose.claims.scope import THIS_YEAR
from daibiao.text.prose.lexicon.vocabulary import Role, Word

MYSELF = "本人"
SEVERAL_YEARS = "years"  # the meaning of 五年来 and 本届以来
MIN_YEARS_OF_A_TERM = 4  # 五年来 is also said of a term's fifth year before it is over
_OTHER_YEARS = "past"
_UP_TO_NOW = frozenset({"sofar", "now"})
_ME = frozenset({"我", MYSELF})
_OUR = frozenset({"我", "本", "咱", "全"})
_BEFORE_AN_ACTOR = frozenset({Role.CLAUSE, Role.SENTENCE})


@dataclass(frozen=True, kw_only=True)
class Frame:
    """The defaults are those of a paper on the whole town in one year.

    Numbers that name no other owner are those of `owner`: MYSELF, or the name of a group or a home.
    The text may also call it by its `aliases`, or by the `noun` of its kind. `year` is the one that
    it is counted for, and `years` the first and the last of a period of several. One that
    `reviews_term` tells several years by default, whatever it is counted for. `months` are
    those of a half or a quarter that it is counted for, as 7-9.
    """

    owner: str = ""
    aliases: frozenset[str] = frozenset()
    noun: str = ""
    year: int | None = None
    years: tuple[int, int] | None = None
    reviews_term: bool = False
    months: str = ""

    def apply(self, text: str, words: Sequence[Word]) -> list[Word]:
        """Return the words of a line with the meanings that they have in this paper."""
        if self.years:
            words = [self._in_term(text, word, self.years) for word in words]
        return self._with_owner(text, words) if self.owner else [*words]

    def _in_term(self, text: str, word: Word, years: tuple[int, int]) -> Word:
        """Only the words for the whole period keep the meaning of several years.

        Its last year has to be named: 全年 and 当年 may be any of them.
        """
        if word.role is not Role.WHEN:
            return word
        if word.meaning in _UP_TO_NOW:
            return replace(word, meaning=SEVERAL_YEARS)
        if _is_last_year(text, word, years[1]):
            return replace(word, meaning=THIS_YEAR)
        if not is_several_years(word):
            return word
        is_whole = names_years(text, word, years)
        return replace(word, meaning=SEVERAL_YEARS if is_whole else _OTHER_YEARS)

    def _with_owner(self, text: str, words: Sequence[Word]) -> list[Word]:
        rewritten: list[Word] = []
        opens_clause = True
        for word, following in zip(words, [*words[1:], None], strict=False):
            written = text[word.start : word.end]
            is_ours = written in _OUR and following is not None and following.meaning == self.noun
            is_me = self.owner == MYSELF and written in _ME
            if is_me or is_ours or (word.role is Role.NAME and word.meaning in self.aliases):
                rewritten.append(replace(word, role=Role.NAME, meaning=self.owner))
            elif word.role is Role.TOWN and not (opens_clause and written not in {"全体", "所有"}):
                # In 参加镇人大组织的培训 the town is not the one who is counted.
                rewritten.append(replace(word, role=Role.IDLE, meaning=""))
            else:
                rewritten.append(word)
            opens_clause = word.role in _BEFORE_AN_ACTOR or (
                opens_clause and word.role is Role.WHEN
            )
        return rewritten


NO_FRAME = Frame()


def _is_last_year(text: str, word: Word, year: int) -> bool:
    """Whether the word is that year alone, and not the end of a longer time: 截至今年."""
    is_this_year = word.meaning == "year" and text.startswith("今年", word.start)
    is_an_end = text.endswith(("至", "到", "止"), 0, word.start)
    return (is_this_year or word.meaning == str(year)) and not is_an_end


def is_several_years(word: Word) -> bool:
    """Whether it is a time such as 五年来, 本届以来 or 2022年以来."""
    return word.role is Role.WHEN and (word.meaning == SEVERAL_YEARS or word.meaning.endswith("-"))


def names_years(text: str, word: Word, years: tuple[int, int]) -> bool:
    """Whether a time of several years is the period from the first of these to the last."""
    if word.meaning != SEVERAL_YEARS:
        return word.meaning == f"{years[0]}-"
    written = text[word.start : word.end]
    if all(str(year) in written for year in years):
        return True
    count = counted_years(written)
    return names_term(text, word) or count == years[1] - years[0] + 1


def names_term(text: str, word: Word) -> bool:
    """Whether it is a congress's term, and not any years: 本届以来 and 五年来, but not 近年来."""
    written = text[word.start : word.end]
    is_of_office = ("届" in written and "历" not in written) or "任期" in written
    return word.meaning == SEVERAL_YEARS and (
        is_of_office or MIN_YEARS_OF_A_TERM <= counted_years(written) <= MIN_YEARS_OF_A_TERM + 1
    )


def counted_years(written: str) -> int:
    """Return the 3 of 近三年, or 0 for words that count no years."""
    numeral = "".join(sign for sign in written if sign in f"{ONE_TO_TEN}两" or sign.isdecimal())
    return int(to_number(numeral) or 0) if numeral else 0

"""Find the values of a text: amounts, times, ordinals, villages, units and persons.

A sentence and a record's text are read alike, so that their values can be compared.
"""

from collections.abc import Iterator
from dataclasses import dataclass

from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.numerals import ONE_TO_TEN, to_number
from daibiao.papers.reports.check_results import ValueKind
from daibiao.papers.reports.checking.names import NameReader
from daibiao.text.prose.clauses import FILLER, blanked
from daibiao.text.prose.quantities.amounts import Amount, Bound, find_amounts
from daibiao.text.prose.time_mentions import TimeMention, find_time_mentions

_NUMBER = rf"[\d{ONE_TO_TEN}]{{1,3}}"
_GROUP = "(?:代表|村民)?小组"
_ORDINAL = lazy_re(
    rf"(?:第|(?<![上新下这每本])|(?<=届))(?P<term>{_NUMBER})届(?!.[中次]全会|[二三四五六]中)"
    # 九次会议 names a session, and 召开四次会议 counts them.
    rf"|(?:第|(?<=届)|(?<=届人大)|(?:(?<={FILLER}召开)|(?<![开了行共好上的十]))(?=[二三四五六七八九十]+次会议))"
    rf"(?P<session>{_NUMBER})次(?=[、和及]第?{_NUMBER}次|会议|人代会|人大|人民)"
    rf"|第(?P<group>{_NUMBER})(?:{_GROUP}|(?=(?:[、和]第{_NUMBER})+{_GROUP}))"
    r"|第(?P<serial>\d{1,3})[场期次批]"
)
# Numbers that name or label something: 第一时间, 〔2025〕3号, “三个一”, 12345热线, 二是, 三个方面.
_NO_VALUE = lazy_re(
    rf"第{_NUMBER}|〔\d{{4}}〕\d+号|“[^”\d]{{0,5}}[{ONE_TO_TEN}两][^”\d]{{0,5}}”"
    r"|(?<![\d.])12345(?!\.?\d|[万元人户名件条次个亩米])"
    rf"|[{ONE_TO_TEN}两几]个?方面|八项规定|(?:^|(?<=[：；]))[（(]?\d{{1,2}}[.．、)）](?!\d)"
)
_ALL = lazy_re("全部|(?<!一)件件(?!有)|悉数|百分百|全覆盖|无一")
_EACH = lazy_re("[均都](?=已|得到)")
_TEN = 10
_ENDS_CLAUSE = "，。；、！"


@dataclass(frozen=True, eq=False)
class ValueMention:
    """A number, time or name with its offsets in a text. Only those of one `family` compare.

    It has an `amount`, a `time`, or else a `name`: that of a village in full, or an ordinal's
    number. A name that no register has `may_be_a_word`, such as 幸福村.
    """

    kind: ValueKind
    family: str
    start: int
    end: int
    words: str
    amount: Amount | None = None
    time: TimeMention | None = None
    name: str = ""
    may_be_a_word: bool = False
    is_exceeded: bool = False  # a blank behind 超过, which takes a number below the true one

    def says(self, recorded: ValueMention) -> bool:
        """Whether this value is a true, perhaps less exact, statement of the recorded one."""
        if self.amount and recorded.amount:
            is_same_unit = self.family == recorded.family or not (self.family and recorded.family)
            return is_same_unit and self.amount.says(recorded.amount)
        if self.time and recorded.time:
            return self.time.covers(recorded.time)
        return self.family == recorded.family and self.name == recorded.name

    @property
    def is_bare(self) -> bool:
        """Whether it is a number with no measure word behind it."""
        return self.words.replace(".", "").replace(",", "").isdecimal()

    @property
    def term(self) -> str:
        """The value as a search term, which helps to find the record of a nearby value."""
        if self.amount:
            return f"{self.kind}:{self.amount.value.normalize()}{self.family}"
        if self.time and self.time.days:
            return f"{self.kind}:{self.time.days.first:%Y-%m}-{self.time.days.last:%m}"
        return f"{self.kind}:{self.family}:{self.name}"


class MentionReader:
    """Finds the amounts, times, ordinals and names in the texts of a paper about `year`."""

    def __init__(self, names: NameReader, year: int) -> None:
        self.names, self.year = names, year

    def read(self, text: str, year: int | None = None) -> list[ValueMention]:
        """Return the text's amounts, times and names in order; `year` overrides the paper's."""
        mentions = [
            ValueMention(kind, kind, start, end, text[start:end], name=name, may_be_a_word=is_word)
            for kind, start, end, name, is_word in self.names.find(text)
        ]
        mentions += _times(_without(text, mentions), year or self.year)
        mentions += _ordinals(_without(text, mentions))
        rest = _without(text, mentions)
        rest = blanked(rest, [match.span() for match in _NO_VALUE.finditer(rest)])
        for amount in find_amounts(rest):
            words = text[amount.start : amount.end]
            if not _is_figure_of_speech(amount, text):
                mentions.append(amount_mention(amount, words))
        # Beside names or days, 都已解决 speaks of those matters and not of all.
        claims = [*_ALL.finditer(rest)]
        if all(mention.amount for mention in mentions):
            claims += _EACH.finditer(rest)
        for match in claims:
            mentions.append(ValueMention(ValueKind.ALL, ValueKind.ALL, *match.span(), match[0]))
        return sorted(mentions, key=lambda mention: mention.start)


def amount_mention(amount: Amount, words: str) -> ValueMention:
    return ValueMention(
        ValueKind.AMOUNT, amount.family, amount.start, amount.end, words, amount=amount
    )


def _without(text: str, mentions: list[ValueMention]) -> str:
    return blanked(text, [(mention.start, mention.end) for mention in mentions])


def _times(text: str, year: int) -> Iterator[ValueMention]:
    for time in find_time_mentions(text, year):
        family = "year" if time.is_year else "day"
        words = text[time.start : time.end]
        yield ValueMention(ValueKind.TIME, family, time.start, time.end, words, time=time)


def _ordinals(text: str) -> Iterator[ValueMention]:
    for match in _ORDINAL.finditer(text):
        family = str(match.lastgroup)
        number = str(to_number(match[family]))
        yield ValueMention(ValueKind.ORDINAL, family, *match.span(), match[0], name=number)


def _is_figure_of_speech(amount: Amount, text: str) -> bool:
    """Whether a number in Chinese characters is an idiom or an article rather than a count.

    一 is mostly an article. It counts at the end of a clause, and in 召开一次人代会.
    """
    if not amount.is_in_words:
        return False
    if amount.bound is Bound.VAGUE:
        return False
    if text[slice(*amount.number)] in {"千", "百", "万"} and amount.bound is Bound.EXACT:
        return True  # 千家万户, 百姓
    if text[slice(*amount.number)] != "一":
        is_shape = amount.unit == "字" and amount.value <= _TEN  # 十字街, 八字方针
        return is_shape or (amount.unit == "轮" and text.startswith("车", amount.end))
    before, after = text[: amount.start], text[amount.end : amount.end + 1]
    if amount.family == "次" and before.removesuffix("了").endswith(
        ("召开", "开展", "举办", "组织")
    ):
        return False
    return after not in _ENDS_CLAUSE or before.endswith((*"每这那同统唯在到了又成", "最后", "人手"))

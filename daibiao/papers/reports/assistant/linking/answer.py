"""Parse a model's reply into links, which say what recorded value each number of a paper means.

The reply is not trusted: its values only serve to identify values in the records.
"""

import re
import unicodedata
from collections import Counter
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from enum import StrEnum
from typing import NamedTuple

from daibiao.figures.register_queries.notation import FUNCTIONS, UnknownQuery
from daibiao.lib.chat_replies import clean_reply
from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.assistant.linking.queries import SIGNS, query_link
from daibiao.papers.reports.assistant.linking.remarks import UNPLACED, remarks_by_key
from daibiao.papers.reports.assistant.linking.request import LinkQuestions, numbered_facts
from daibiao.papers.reports.assistant.linking.slipped_lines import find_slip
from daibiao.papers.reports.check_results import Fact
from daibiao.papers.reports.checking.fact_index import RecordedValue
from daibiao.papers.reports.checking.formulas import MAX_FORMULA_CHARS, PERCENT
from daibiao.papers.reports.checking.linked_values import may_stand_for, operands_of, resolve
from daibiao.papers.reports.checking.mentions import ValueMention
from daibiao.papers.reports.checking.reading import PaperReader
from daibiao.papers.reports.checking.verdicts import ComparedRecords
from daibiao.papers.reports.links import OPERAND_NAME, Link, LinkAuthor, Operand
from daibiao.papers.reports.writing.sheet.incoming import MAX_ANSWER_CHARS, UnusableAnswer
from daibiao.text.prose.quantities.amounts import Amount, find_amounts

MAX_CITED_FACTS = 20
MAX_LINES = 3000
MAX_QUERIES = 300
MAX_BLANKS_NAMED = 5
CHARS_BEFORE_A_BLANK = 8
# An answer is refused whole if its unfitting lines are more than so many, and more than this share.
MAX_UNFITTING_LINES = 3
MAX_UNFITTING_SHARE = 0.1
_BLANK_NUMBER = lazy_re(r"(?:\d{1,4}[.、] *)?(?:空|编号)?[〔\[【( ]*([0-9]{1,6})[〕\]】) ]*")
_FACT_NUMBERS = lazy_re(r"(?:依据)?[0-9〔〕\[\]【】,、;和 ]*")
_NO_FACT = lazy_re(r"[\[【(]?(?:无|没有)[\]】)]?(?:[。.(,:].*)?")
_TABLE_FRAME = lazy_re(r"[|:\s-]+|\|? *(?:空的?)?编号 *\|.*|.{0,30}:")
_EXPLANATION = lazy_re(r" *\([^()]*[\u4e00-\u9fff]{2}[^()]*\)$")
_OPERATOR = lazy_re(r"([-+*/()])")
_QUERY_MARKS = frozenset({"查", "查询"})
_Values = dict[Operand, RecordedValue]


class AnswerFault(StrEnum):
    """Why a line of the model's reply was ignored, in words for the clerk."""

    NO_BLANK = "稿子里没有这个空（稿子可能改过）"
    NO_FACT = "没有这条依据（台账可能改过）"
    NO_VALUE = "依据里没有这个数（台账可能改过）"
    NO_FORMULA = "不是加减乘除的算式"
    OTHER_KIND = "单位或种类对不上"
    TWO_ANSWERS = "一个空答了两种"
    CUT_OFF = "这一行不完整"
    NO_QUERY = "查询里的台账、列或值没有提供过，或者写法不对"
    NOT_COUNTED = "台账记得不全，数不出来"


# These say that the model did not follow the request, so that its other lines are doubtful too.
_UNFITTING = (
    AnswerFault.NO_FACT,
    AnswerFault.NO_VALUE,
    AnswerFault.NO_FORMULA,
    AnswerFault.OTHER_KIND,
    AnswerFault.NO_QUERY,
)


class _Dropped(Exception):
    """One line of the model's reply cannot be used."""

    def __init__(self, fault: AnswerFault) -> None:
        self.fault = fault


class _Line(NamedTuple):
    """One parsed line of a model's reply: a blank's number, the citation numbers and the value.

    `facts` is empty for a query or for 无 (the records lack the value), and None if the line is cut
    off.
    """

    blank: int
    facts: tuple[int, ...] | None
    value: str
    is_query: bool = False


@dataclass(frozen=True)
class LinkAnswer:
    """A model's parsed review: the recorded value that each number means, and its remarks.

    `links` is keyed by each number's key. `readings` maps the key of every sentence sent to its
    remark, or to "". `dropped_at` quotes the blanks of the ignored lines, by their fault.
    """

    links: dict[str, Link] = field(default_factory=dict)
    readings: dict[str, str] = field(default_factory=dict)
    dropped: Counter[AnswerFault] = field(default_factory=Counter)
    unanswered: int = 0
    dropped_at: dict[AnswerFault, list[str]] = field(default_factory=dict)

    @property
    def linked(self) -> int:
        return sum(bool(link.operands) for link in self.links.values())

    @property
    def remarks(self) -> dict[str, str]:
        return {key: remark for key, remark in self.readings.items() if remark}

    @property
    def notices(self) -> list[str]:
        """Messages for the clerk on which parts of the reply were not used, and why."""
        notices = [
            f"答复里有{count}行没有采用：{fault}{_listed(self.dropped_at.get(fault, []))}"
            for fault, count in self.dropped.items()
        ]
        if self.unanswered:
            notices.append(f"答复可能不完整，有{self.unanswered}个空没有答到，仍按程序的对应核对")
        if UNPLACED in self.readings:
            notices.append(f"没有写明是哪一句的意见：{self.readings[UNPLACED]}")
        return notices

    def __str__(self) -> str:
        placed = len(self.remarks.keys() - {UNPLACED})
        without = len(self.links) - self.linked
        return f"大模型为{self.linked}处找到了依据，{without}处台账里没有，提出{placed}条意见"


def _listed(blanks: Sequence[str]) -> str:
    more = "等" if len(blanks) > MAX_BLANKS_NAMED else ""
    return f"，见{'、'.join(blanks[:MAX_BLANKS_NAMED])}{more}" if blanks else ""


def read_link_answer(answer: str, questions: LinkQuestions, reader: PaperReader) -> LinkAnswer:
    """Parse a model's review into the recorded value of each number, and remarks on sentences.

    Raises UnusableAnswer.
    """
    lines, others = _split_answer(answer)
    _require_same_paper(lines, questions)
    remarks = remarks_by_key(others, questions.sentences)
    if questions.places and not (lines or remarks.keys() - {UNPLACED}):
        raise UnusableAnswer(
            "答复里没有“编号|依据编号|数”这样的行，没有采用。请让大模型照格式重答。"
        )
    unanswered = set(questions.numbers) - {line.blank for line in lines}
    may_be_cut = bool(unanswered) and not others
    links, faults = _read_lines(lines, questions, reader, may_be_cut=may_be_cut)
    dropped = Counter(fault for _, fault in faults)
    unfitting = sum(dropped[fault] for fault in _UNFITTING)
    if unfitting > max(MAX_UNFITTING_LINES, MAX_UNFITTING_SHARE * len(lines)):
        reasons = "；".join(f"{dropped[fault]}行{fault}" for fault in _UNFITTING if dropped[fault])
        raise UnusableAnswer(
            f"答复的{len(lines)}行里有{unfitting}行对不上（{reasons}），其余的也不可靠，整份没有采用。"
            "请重新复制、发送，或者换一个大模型。"
        )
    if questions.is_abridged:  # its 无 is of the facts that it saw, which were not all
        links = {key: link for key, link in links.items() if link.operands}
    dropped_at = {
        fault: [_quote(blank, questions, reader) for blank, own in faults if own is fault]
        for fault in dropped
    }
    readings = dict.fromkeys(questions.sentences, "") | remarks
    return LinkAnswer(links, readings, dropped, len(unanswered), dropped_at)


def _quote(blank: int, questions: LinkQuestions, reader: PaperReader) -> str:
    """Return a blank's number for a message, followed by the paper's words there, if found."""
    with suppress(_Dropped):
        place = reader.places[_key_of(blank, questions, reader)]
        before = re.split("[，；：、]", place.sentence.text[: place.mention.start])[-1]
        return f"〔{blank}〕“{before[-CHARS_BEFORE_A_BLANK:]}{place.mention.words}”"
    return f"〔{blank}〕"


def _read_lines(
    lines: Sequence[_Line], questions: LinkQuestions, reader: PaperReader, *, may_be_cut: bool
) -> tuple[dict[str, Link], list[tuple[int, AnswerFault]]]:
    """Return the links by value key, and each bad line's (blank, fault). Raises UnusableAnswer."""
    sent, records = set(questions.sentences), reader.period.records
    facts = numbered_facts(reader, (s for s, key in reader.sentence_keys.items() if key in sent))
    queries = _count_queries(lines, reader)
    links: dict[str, Link] = {}
    blanks: dict[int, ValueMention] = {}
    answers: dict[int, ValueMention] = {}
    dropped, contested = list[tuple[int, AnswerFault]](), set()
    for line in lines:
        try:
            key = _key_of(line.blank, questions, reader)
            said = blanks[line.blank] = reader.places[key].mention
            if line.is_query:
                link, fault = _counted_link(queries.get(line.value), records)
                dropped += [(line.blank, fault)] if fault else []
            else:
                link = _link_of(
                    line, said, facts, reader, may_be_cut=may_be_cut and line is lines[-1]
                )
            if link.operands and not link.formula:
                answers[line.blank] = _recorded(link.operands[0], records)
            if link.operands and resolve(link, said, records) is None:
                raise _Dropped(AnswerFault.NO_FORMULA if link.formula else AnswerFault.OTHER_KIND)
        except _Dropped as refusal:
            dropped.append((line.blank, refusal.fault))
            continue
        if links.setdefault(key, link) != link:
            contested.add(key)
            dropped.append((line.blank, AnswerFault.TWO_ANSWERS))
    if slip := find_slip(blanks, answers):
        raise UnusableAnswer(
            f"答复从〔{slip}〕前后起串了行：写的像是相邻那个空的数，整份没有采用。请让大模型重答。"
        )
    return {key: link for key, link in links.items() if key not in contested}, dropped


def _count_queries(lines: Sequence[_Line], reader: PaperReader) -> dict[str, Link]:
    """Run the reply's queries in one batch; return each valid one's link by its query text."""
    book, links = reader.period.book, {}
    written = {line.value for line in lines if line.is_query}
    if len(written) > MAX_QUERIES:
        raise UnusableAnswer(f"答复里的查询超过{MAX_QUERIES}个，没有采用。请把稿子分开复核。")
    for words in written:
        with suppress(UnknownQuery):
            links[words] = query_link(words, book.facts)
    book.load(operand.key for link in links.values() for operand in link.operands)
    return links


def _counted_link(link: Link | None, records: ComparedRecords) -> tuple[Link, AnswerFault | None]:
    """Return the link to store for a model's query, and the fault if it gave no count.

    A failed query gets an empty link, so that the program's own guess does not fill the blank.
    """
    if link is None:
        return Link(LinkAuthor.MODEL, is_unread=True), AnswerFault.NO_QUERY
    if all(records.fact(operand.key) for operand in link.operands):
        return link, None
    return Link(LinkAuthor.MODEL), AnswerFault.NOT_COUNTED


def _recorded(operand: Operand, records: ComparedRecords) -> ValueMention:
    fact = records.fact(operand.key)
    value = operands_of(fact, records.index).get(operand) if fact else None
    if value is None:
        raise _Dropped(AnswerFault.NO_VALUE)
    return value.mention


def _split_answer(answer: str) -> tuple[list[_Line], list[str]]:
    """Split a reply into parsed lines that answer blanks, and its other lines of text."""
    if len(answer) > MAX_ANSWER_CHARS or "【稿子】" in answer or "【句子】" in answer:
        raise UnusableAnswer("这不是复核的答复，没有记下。请粘贴大模型的答复。")
    raw_lines = clean_reply(answer).splitlines()
    if not raw_lines:
        raise UnusableAnswer("答复是空的，没有记下。请让大模型重新复核。")
    if len(raw_lines) > MAX_LINES:
        raise UnusableAnswer(f"答复超过{MAX_LINES}行，没有记下。请把稿子分开复核。")
    lines, others = [], []
    for raw in raw_lines:
        plain = unicodedata.normalize("NFKC", raw)
        if line := _parse_line(plain):
            lines.append(line)
        elif not _TABLE_FRAME.fullmatch(plain) or plain.startswith("第"):
            others.append(raw)
    return lines, others


def _parse_line(text: str) -> _Line | None:
    first, *cells = (
        cell.strip(" `") for cell in re.split(r"[|\t]", text.strip(" `").removeprefix("|"))
    )
    blank = _BLANK_NUMBER.fullmatch(first)
    if blank is None:
        return None
    cited, value = (*cells, "", "")[:2]
    if _NO_FACT.fullmatch(cited):
        return _Line(int(blank[1]), (), "")
    if cited in _QUERY_MARKS or cited.startswith(tuple(FUNCTIONS)):
        return _Line(int(blank[1]), (), value if cited in _QUERY_MARKS else cited, is_query=True)
    if not _FACT_NUMBERS.fullmatch(cited):
        return None
    numbers = tuple(int(number) for number in re.findall("[0-9]{1,9}", cited))
    return _Line(int(blank[1]), numbers or None, value)


def _require_same_paper(lines: Sequence[_Line], questions: LinkQuestions) -> None:
    """Raise UnusableAnswer if the reply's blank numbers miss or overrun this paper's range."""
    answered, own = {line.blank for line in lines if line.facts is not None}, questions.numbers
    runs_across = any(
        {end, end + step} <= answered for end, step in ((own.start - 1, -1), (own.stop, 1))
    )
    if answered and (answered.isdisjoint(own) or runs_across):
        raise UnusableAnswer(
            "答复里的编号和这份稿子对不上：它答的是另一份稿子，或者稿子后来改过，没有采用。"
            "请重新复制、发送。"
        )


def _key_of(blank: int, questions: LinkQuestions, reader: PaperReader) -> str:
    key = questions.places[blank - questions.first] if blank in questions.numbers else ""
    if key not in reader.places:
        raise _Dropped(AnswerFault.NO_BLANK)
    return key


def _link_of(
    line: _Line,
    said: ValueMention,
    facts: Mapping[int, Fact],
    reader: PaperReader,
    *,
    may_be_cut: bool,
) -> Link:
    if line.facts == ():
        return Link(LinkAuthor.MODEL)
    if line.facts is None or not line.value:
        raise _Dropped(AnswerFault.CUT_OFF)
    if len(line.facts) > MAX_CITED_FACTS or not facts.keys() >= set(line.facts):
        raise _Dropped(AnswerFault.NO_FACT)
    if len(line.value) > MAX_FORMULA_CHARS:
        raise _Dropped(AnswerFault.NO_FORMULA)
    records = reader.period.records
    cited = [operands_of(facts[number], records.index) for number in line.facts]
    words = _EXPLANATION.sub("", line.value).partition("=")[0].strip(" 。")
    if said.amount:
        link = _amount_link(words, said, cited)
    else:
        link = _day_link(records.index.reader.read(words), cited)
    if may_be_cut and _may_go_on(words, link, cited):
        raise _Dropped(AnswerFault.CUT_OFF)
    return link


def _day_link(written: Sequence[ValueMention], cited: Sequence[_Values]) -> Link:
    days = [mention for mention in written if mention.time]
    if len(days) != 1:
        raise _Dropped(AnswerFault.OTHER_KIND)
    fitting = {
        operand: value.mention
        for values in cited
        for operand, value in values.items()
        if value.mention.time and days[0].says(value.mention)
    }
    if not fitting:
        raise _Dropped(AnswerFault.NO_VALUE)
    same = (operand for operand, recorded in fitting.items() if recorded.says(days[0]))
    return Link(LinkAuthor.MODEL, (next(same, next(iter(fitting))),))


def _amount_link(words: str, said: ValueMention, cited: Sequence[_Values]) -> Link:
    parts = [part for part in map(str.strip, _OPERATOR.split(words.translate(SIGNS))) if part]
    operands: list[Operand] = []
    formula = ""
    for part in parts:
        if _OPERATOR.fullmatch(part):
            formula += part
        elif formula.endswith("*") and part.removesuffix("%") == str(PERCENT):
            formula += str(PERCENT)
        else:
            formula += OPERAND_NAME.format(len(operands))
            operands.append(_operand_of(part, said, cited, operands))
    if not operands:
        raise _Dropped(AnswerFault.NO_FORMULA)
    return Link(LinkAuthor.MODEL, tuple(operands), formula if len(parts) > 1 else "")


def _operand_of(
    words: str, said: ValueMention, cited: Sequence[_Values], taken: Sequence[Operand]
) -> Operand:
    """Return the recorded value, among those cited, that the model's number copies.

    Values of records not yet `taken` are preferred, so each 2 in 2+2 comes from a different record.
    Raises _Dropped.
    """
    amounts = find_amounts(words)
    if len(amounts) != 1 or re.search("[A-Za-z_^]", words.removesuffix("km")):
        raise _Dropped(AnswerFault.NO_FORMULA)
    written, used = amounts[0], {operand.key for operand in taken}
    fitting = {
        operand: value.mention
        for values in cited
        for operand, value in values.items()
        if _copies(written, value.mention)
    }
    if not fitting:
        raise _Dropped(AnswerFault.NO_VALUE)

    def fit(operand: Operand) -> tuple[bool, ...]:
        recorded = fitting[operand]
        is_same_unit = recorded.amount is not None and recorded.amount.unit == written.unit
        is_fresh = operand.key not in used, operand not in taken
        return (
            is_same_unit,
            *is_fresh,
            recorded.family == said.family,
            may_stand_for(said, recorded),
        )

    return max(fitting, key=fit)


def _copies(written: Amount, recorded: ValueMention) -> bool:
    """Whether the written amount equals the recorded one, even if it omits the unit 万元."""
    if recorded.amount is None:
        return False
    shown = find_amounts(recorded.words)[:1]
    if not written.unit and written.scale == 1:
        return any(
            written.value in {amount.written, amount.value} for amount in (recorded.amount, *shown)
        )
    return any(written.value == amount.value for amount in (recorded.amount, *shown))


def _may_go_on(words: str, link: Link, cited: Sequence[_Values]) -> bool:
    """Whether the last line of a truncated reply may be only the start of a value or formula."""
    if len({operand.key for operand in link.operands}) < len(cited):
        return True
    last = _OPERATOR.split(words)[-1]
    recorded = (value.mention.words for values in cited for value in values.values())
    return bool(last) and any(
        recorded_words.startswith(last)
        and recorded_words[len(last) : len(last) + 1] in tuple("0123456789.")
        for recorded_words in recorded
    )

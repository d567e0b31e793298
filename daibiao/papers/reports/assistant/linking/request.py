"""Build the request that asks a model which recorded value each number of a paper means.

It lists totals and records (facts), and the paper with its numbers and dates blanked. Nothing of it
needs to be stored. The blanks are numbered from a digest of the paper's words, so an answer to
another paper does not fit them. A fact is numbered by its key, so that the number means the same
after other records have come or gone.
"""

from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from functools import partial
from itertools import batched, zip_longest
from zlib import crc32

from pydantic import BaseModel, ConfigDict

from daibiao.figures.catalogue.places import PROFILE
from daibiao.figures.codes import figure_of
from daibiao.figures.register_queries.notation import describe_offer
from daibiao.papers.reports.assistant.linking.queries import offers_of
from daibiao.papers.reports.assistant.linking.subjects import PaperSubjects
from daibiao.papers.reports.assistant.linking.typed_words import NO_CHOICE, LinkChoice, TypedWords
from daibiao.papers.reports.check_results import Fact
from daibiao.papers.reports.checking.period_records import is_private
from daibiao.papers.reports.checking.reading import PaperReader, ValueSpan, is_comparable
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.drafts.margin_notes import MarginNote, NoteKind
from daibiao.papers.reports.drafts.sentences import DraftSentence, sentences_of
from daibiao.papers.reports.writing.sheet.outgoing import LEFT_OUT, OutgoingFilter

# A request grows with its paper, between these limits.
MIN_REQUEST_CHARS, MAX_REQUEST_CHARS = 5_000, 20_000
CHARS_PER_CHAR_OF_PAPER = 6
MIN_FACT_SHARE = 0.4  # of the limit, however long the paper is
REGISTERS_SHARE = 0.2
TOTALS_PER_RECORD = 10  # a record with its news item is about as long as these
MAX_LINE_CHARS = 200  # of nearly all facts
MAX_CHARS_BESIDE_DAY = 5  # 今年 before it, 下午 after it
BLANK_NUMBERS = range(20_000, 90_000)  # of the first blank; no fact has such a number
FACT_NUMBERS = range(100, 10_000)
_INSTRUCTION = """\
下面是一个乡镇的台账依据和一份稿子。稿子里的数字和时间已被挖空，写作〔编号〕。\
请逐个判断每个空说的是依据里的哪一个数或哪一个时间。只有依据里确有说的正是这件事的数，才填；\
一次活动的数和全年的数不是一回事；依据里没有、或者拿不准是哪一个，就写“无”，不要猜。{scope}每空一行，格式为：
空的编号|依据编号|照抄依据里的那个数或时间
要由几个数算出来的，依据编号用逗号分开，第三栏写算式，不写结果，如 6/8 或 2+3。没有的写：空的编号|无
{queries}然后列出意思与依据不符的句子：人名、地名写错；答应办、正在办的写成了已办成；别人做的事写成了人大或代表做的；\
肯定和否定写反{invented}。换一种说法、概括、评价和今后的打算都不算{unrecorded}。\
一句一行，写成“第12句：问题是什么”。只输出这两种行。"""
_ON_QUERIES = """\
依据里没有现成的数、但可以从【可以数的台账】里数出来的（某次会议的、某一类的、某几天的），\
不要拿全年的数充当，写成查询，由程序去数：
空的编号|查|条数(台账; 列=值; 列=值/值; 日期列={year}-03-01~{year}-06-30)
另有 合计(台账; 数的列; 条件…)、种数(台账; 列; 条件…) 和 最早(台账; 日期列; 条件…)；\
占比写成两个查询相除。\
“提出会议”的值是那次人代会开幕的日期。某一天只写那一天；没有填的写 列=空，除此以外的写 列≠值/值；\
上年同期的数加上 年度=上年。空后面有“余”“多”的，也按准确的数答。
"""
# A paper that was written from the records has nothing else to tell; any other has.
_OF_OUR_PAPER = {"invented": "；添了依据里没有的具体的事", "unrecorded": ""}
_OF_ANY_PAPER = {"invented": "", "unrecorded": "，依据里没有提到的事也不算"}
_OF_A_TERM = "依据里的总数是整个统计期间几年的合计，不能充当其中某一年的数。"
_OF_A_SUBJECT = "稿子写的是某{kind}自己的工作，依据里标明“{own}”的就是其数，查询也只数{own}的。"
# A deputy's sheet counts these records itself. The figures also know when a roll is missing.
_BY_FIGURES = frozenset(
    f"record.{kind}.count"
    for kind in (
        *("session", "training", "inspection", "activity"),
        *("suggestion", "reception", "any_opinion", "visit"),
    )
)
_OWN_BRACKETS = str.maketrans("〔〕［］", "（）（）")


class LinkQuestions(BaseModel):
    """What a model was asked about: the keys of the blanks, numbered from `first`, and sentences.

    `is_abridged` means that the request lacked some of the totals.
    """

    model_config = ConfigDict(frozen=True)

    first: int = 0
    places: tuple[str, ...] = ()
    sentences: tuple[str, ...] = ()
    is_abridged: bool = False

    @property
    def numbers(self) -> range:
        return range(self.first, self.first + len(self.places))


@dataclass(frozen=True)
class LinkRequest:
    """The text that asks a model which recorded value each number of a paper means.

    `facts` are its lines of totals and records, by citation number. `left_out` counts the lines
    that did not fit.
    """

    text: str
    questions: LinkQuestions
    facts: dict[int, str]
    left_out: int = 0
    typed: TypedWords = field(default_factory=TypedWords)

    @property
    def notice(self) -> str:
        if not self.left_out:
            return ""
        return f"台账记录较多，只带了与稿子文字最相近的，另有{self.left_out}条没有带上"


def link_request(
    reader: PaperReader,
    sentences: Sequence[DraftSentence],
    gate: OutgoingFilter,
    cited: Collection[str] = (),
    *,
    only_sheet: bool = False,
    choice: LinkChoice = NO_CHOICE,
) -> LinkRequest:
    """Build a model's review request: totals and records, then the sentences with values blanked.

    `cited` are the keys of the totals and records that the sentences cite. A request that nobody
    previews has `only_sheet`: it holds only what was already sent for drafting.
    """
    asked = _asked_places(reader, sentences, gate)
    questions = _questions(reader, sentences, asked).model_copy(update={"is_abridged": only_sheet})
    numbers = dict(zip(questions.places, questions.numbers, strict=True))
    paper = [
        f"第{position}句：{_blanked(sentence, asked[sentence], numbers, gate)}"
        for position, sentence in enumerate(sentences, 1)
    ]
    limit = CHARS_PER_CHAR_OF_PAPER * sum(map(len, paper))
    limit = min(max(limit, MIN_REQUEST_CHARS), MAX_REQUEST_CHARS)
    subjects = PaperSubjects.of(reader, sentences)
    registers = [] if only_sheet else _register_lines(reader, subjects, REGISTERS_SHARE * limit)
    on_queries = _ON_QUERIES.format(year=reader.period.book.facts.scope.year) if registers else ""
    words = _OF_OUR_PAPER if cited else _OF_ANY_PAPER
    instruction = _INSTRUCTION.format(scope=_scope_words(reader), queries=on_queries, **words)
    frame = "\n".join([instruction, "", "【依据】", *registers, "", "【稿子】", *paper]) + "\n"
    room = max(limit - len(frame), MIN_FACT_SHARE * limit)
    on_sheet = gate.sent_keys if only_sheet else {*cited, *gate.sent_keys}
    offered = {
        number: fact
        for number, fact in numbered_facts(reader, sentences).items()
        if fact.key in on_sheet or not (only_sheet or is_private(fact) or fact.key in _BY_FIGURES)
    }
    typed = TypedWords(choice)
    line_of = partial(_fact_line, reader=reader, gate=gate, typed=typed, paper="\n".join(paper))
    required = {*cited, *subjects.codes}
    ranked = _ranked_facts(offered, reader, subjects, required)
    lines, left_out = _fact_lines(ranked, line_of, required, room)
    lines = {number: lines[number] for number in offered if number in lines}
    facts = (f"［{number}］{line}" for number, line in lines.items())
    text = (
        "\n".join([instruction, "", "【依据】", *facts, *registers, "", "【稿子】", *paper]) + "\n"
    )
    return LinkRequest(text, questions, lines, left_out, typed)


def _scope_words(reader: PaperReader) -> str:
    """Return the instruction that totals cover several years or one deputy, group or home.

    It names nobody, and is "" for a town's single year.
    """
    scope = reader.period.book.facts.scope
    words = _OF_A_TERM if scope.is_several_years else ""
    if scope.subject:
        words += _OF_A_SUBJECT.format(kind=scope.subject.kind.label, own=scope.subject.kind.pronoun)
    return words


def questions_about(
    reader: PaperReader, sentences: Sequence[DraftSentence], gate: OutgoingFilter
) -> LinkQuestions:
    """Return the blanks and sentences that `link_request` would ask about, without its text."""
    return _questions(reader, sentences, _asked_places(reader, sentences, gate))


def whole_paper(draft: Draft) -> list[DraftSentence]:
    """Return the sentences that the program did not write."""
    return [sentence for sentence in sentences_of(draft) if not sentence.is_written]


def cited_keys(notes: Iterable[MarginNote]) -> set[str]:
    """Return the keys of the totals and records that the notes give as their sentences' sources."""
    return {key for note in notes if note.kind == NoteKind.OWN for key, _ in note.facts or ()}


def numbered_facts(reader: PaperReader, sentences: Iterable[DraftSentence]) -> dict[int, Fact]:
    """Return the totals and records that a request may list, by a number derived from each key.

    They are those of the period, other totals that the sentences name or were filled from, last
    year's totals where a sentence compares, and the town's profile.
    """
    book, named = reader.period.book, list[Fact]()
    for sentence in sentences:
        figures = reader.figures_in(sentence).values() if reader.places_in(sentence) else ()
        named += (fact for figure in figures for fact in (*figure.names, *figure.compared))
        named += book.facts_of(code for figure in figures for code in figure.codes[:1])
        named += book.facts_of(chip.code for chip in sentence.chips if figure_of(chip.code))
    if book.facts.scope.town and not book.facts.scope.is_of_event:
        book.load(figure.code for figure in PROFILE)
        named += book.facts_of(figure.code for figure in PROFILE)
    numbered: dict[int, Fact] = {}
    for fact in dict.fromkeys([*reader.period.records.index.facts, *named]):
        number = FACT_NUMBERS[crc32(fact.key.encode()) % len(FACT_NUMBERS)]
        while number in numbered:
            number += 1
        numbered[number] = fact
    return numbered


def _register_lines(reader: PaperReader, subjects: PaperSubjects, room: float) -> list[str]:
    """Return the request's lines that describe the registers a model may query; [] if none.

    The registers most relevant to the paper come first, as many as fit in `room` and at least one.
    """
    facts, lines = reader.period.book.facts, list[str]()
    offers = sorted(
        offers_of(facts), key=lambda queryable: -subjects.weight(queryable.register.register)
    )
    for offer in offers:
        line = facts.outsider.clear(describe_offer(offer)).translate(_OWN_BRACKETS)
        if len(line) <= room or not lines:
            lines.append(line)
            room -= len(line)
    return ["", "【可以数的台账】", *lines] if lines else []


def _asked_places(
    reader: PaperReader, sentences: Sequence[DraftSentence], gate: OutgoingFilter
) -> dict[DraftSentence, list[ValueSpan]]:
    """Return, for each sentence, the values that the request blanks out.

    A date that opens the account of an event stays visible, or the model could not tell which event
    the next numbers belong to. The program checks that date itself.
    """
    asked = {sentence: [*_askable(reader, sentence, gate)] for sentence in sentences}
    last_amounts = {
        sentence.paragraph: sentence.start
        for sentence, places in asked.items()
        if any(place.mention.amount for place in places)
    }
    for sentence, places in asked.items():
        has_amount_after = last_amounts.get(sentence.paragraph, -1) >= sentence.start
        if places and has_amount_after and _opens_with_day(places[0]):
            del places[0]
    return asked


def _askable(
    reader: PaperReader, sentence: DraftSentence, gate: OutgoingFilter
) -> Iterator[ValueSpan]:
    """Yield a sentence's blanks, numbers and dates, except those in words withheld from a model."""
    places = reader.places_in(sentence)
    held = gate.held_spans(sentence.text) if places else ()
    for place in places:
        mention = place.mention
        is_held = any(start < mention.end and mention.start < end for start, end in held)
        if not is_held and (place.is_blank or is_comparable(mention, sentence.text)):
            yield place


def _opens_with_day(place: ValueSpan) -> bool:
    """Whether the value is a date that nearly fills the first clause: 3月10日下午，"""
    mention, (clause, comma, _) = place.mention, place.sentence.text.partition("，")
    is_day = mention.time is not None and mention.words.endswith(("日", "号"))
    is_clause = mention.end <= len(clause) <= len(mention.words) + MAX_CHARS_BESIDE_DAY
    return is_day and is_clause and bool(comma) and not place.is_blank


def _questions(
    reader: PaperReader,
    sentences: Sequence[DraftSentence],
    asked: dict[DraftSentence, list[ValueSpan]],
) -> LinkQuestions:
    places = tuple(place.key for sentence in sentences for place in asked[sentence])
    keys = tuple(reader.sentence_keys[sentence] for sentence in sentences)
    first = BLANK_NUMBERS[crc32(" ".join((*places, *keys)).encode()) % len(BLANK_NUMBERS)]
    return LinkQuestions(first=first, places=places, sentences=keys)


def _blanked(
    sentence: DraftSentence,
    places: Sequence[ValueSpan],
    numbers: dict[str, int],
    gate: OutgoingFilter,
) -> str:
    changes = [(start, end, LEFT_OUT) for start, end in gate.held_spans(sentence.text)]
    for place in places:
        mention = place.mention
        start, end = mention.amount.number if mention.amount else (mention.start, mention.end)
        sign = "%" if mention.words.startswith("百分之") else ""
        changes.append((start, end, f"〔{numbers[place.key]}〕{sign}"))
    text = sentence.text.translate(_OWN_BRACKETS)
    for start, end, words in sorted(changes, reverse=True):
        text = text[:start] + words + text[end:]
    return gate.without_people(text, sentence.text)


def _ranked_facts(
    facts: dict[int, Fact], reader: PaperReader, subjects: PaperSubjects, required: Collection[str]
) -> list[tuple[int, Fact, float]]:
    """Return (number, fact, similarity to the paper) for each total and record, best first.

    After the `required` facts, totals and records alternate, so that neither crowds out the other.
    Totals are ranked by their register, and records by the words that they share with the paper.
    """
    terms = (
        term
        for sentence in reader.sentence_keys
        for term in reader.read(sentence).terms
        if len(term) > 1
    )
    scores = reader.period.records.index.search(dict.fromkeys(terms, 1.0))
    shared = {entry.fact: score for entry, score in scores.items()}
    entries = [(number, fact, shared.get(fact, 0.0)) for number, fact in facts.items()]
    entries.sort(key=lambda entry: (-subjects.weight_of_total(entry[1]), -entry[2]))
    first = [(number, fact, near + 1) for number, fact, near in entries if fact.key in required]
    others = [entry for entry in entries if entry[1].key not in required]
    totals = [entry for entry in others if entry[1].address is None]
    records = [entry for entry in others if entry[1].address]
    turns = zip_longest(batched(totals, TOTALS_PER_RECORD, strict=False), records)
    return first + [entry for some, record in turns for entry in (*(some or ()), record) if entry]


def _fact_lines(
    ranked: Iterable[tuple[int, Fact, float]],
    line_of: Callable[[Fact, float], str | None],
    required: Collection[str],
    room: float,
) -> tuple[dict[int, str], int]:
    """Return the evidence lines that fit in `room` characters, by number, and how many do not.

    A total that is `required` is always included.
    """
    lines, left_out = {}, 0
    for number, fact, nearness in ranked:
        if room < MAX_LINE_CHARS and (fact.address or fact.key not in required):
            left_out += 1
        elif line := line_of(fact, nearness):
            lines[number] = line.translate(_OWN_BRACKETS)
            room -= len(f"［{number}］{line}\n")
    return lines, left_out


def _fact_line(
    fact: Fact,
    nearness: float,
    *,
    reader: PaperReader,
    gate: OutgoingFilter,
    typed: TypedWords,
    paper: str,
) -> str | None:
    """Return the request's line for a total or a record, or None if none of it may be sent.

    A total gets its exact value, which the fact sheet of a speech may have rounded.
    """
    if fact.address:
        return typed.line_of(fact, gate, paper, nearness)
    line = gate.fact_text(fact)
    if fact.total and line == fact.text:
        return reader.period.records.index.entry(fact).values[0].name
    return line

"""Parse a text that comes from a chat, a file or the clipboard into lines with their citations.

The text is untrusted. Whatever it holds, it becomes plain words and the numbers of cited facts.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import chain
from unicodedata import normalize

from daibiao.lib.chat_replies import clean_reply, without_markup
from daibiao.lib.id_numbers import mask_id_numbers
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.drafts.citation_marks import CITATION_MARK
from daibiao.papers.reports.drafts.draft import BODY, MARKS, chip
from daibiao.papers.reports.drafts.sentences import MAX_SENTENCE_CHARS, split_sentences
from daibiao.papers.reports.facts.fact_book import UNKNOWN_NUMBER
from daibiao.papers.reports.writing.outlines.headings import kinds_below_parts
from daibiao.papers.reports.writing.sheet.chat_remarks import LineVoice, split_off_asides, voices_of
from daibiao.papers.reports.writing.sheet.entries import FactSheetEntry
from daibiao.papers.reports.writing.sheet.request import FACTS_HEADING
from daibiao.text.documents.line_roles import classify_lines
from daibiao.text.documents.outline import classify_heading

MAX_ANSWER_CHARS = 60_000  # with the model's reasoning
MAX_PAPER_CHARS = 20_000
MAX_SENTENCES = 1000
MAX_FACTS_OF_A_SENTENCE = 30
_BRACKETS = str.maketrans("【】", "［］")
MIN_MARKS_OF_AN_ANSWER = 5  # fewer may be a paper's own footnotes
_NOTE_NUMBER = lazy_re(r"\[\d{1,3}(?:[,-]\d{1,3})*]")
# Two signs for private use stand in for its brackets while citations are taken out.
_SHIELD, _UNSHIELD = str.maketrans("[]", "\ue000\ue001"), str.maketrans("\ue000\ue001", "[]")
_RANGE = lazy_re(r"(\d+)(?: ?[~—–-] ?[A-Za-z]?(\d+))?")
_SPACE_AT_NUMBER = lazy_re(r"(?<=[^\x00-\xff])[ \xa0](?=\d)|(?<=[\d%])[ \xa0](?=[^\x00-\xff]|%)")
HEAD_KINDS = frozenset({"title", "subtitle", "addressee"})
FOOT_KINDS = frozenset({"issuer", "issued_on", "postscript"})
_STOPS = ("。", "！", "？", "”", "）", "!", "?")
_PASTE_AGAIN = "正文没有改动。"


class UnusableAnswer(Refused):
    """A chat model's reply cannot be used as a paper; the message says what to do."""


@dataclass
class _Sentence:
    text: str
    numbers: list[int] = field(default_factory=list)
    has_mark: bool = False


@dataclass(frozen=True)
class IncomingLine:
    """A paragraph of pasted text without its citation marks (［12］).

    `cited` has the fact numbers that each of its sentences cited.
    """

    text: str
    kind: str = BODY
    cited: tuple[tuple[int, ...], ...] = ()
    has_mark: bool = False
    voice: LineVoice = LineVoice.PAPER


def parse_lines(text: str) -> list[IncomingLine]:
    """Parse a chat model's reply or pasted text into paragraphs with their citations.

    Raises UnusableAnswer if it is empty, too long, or the request rather than the reply.
    """
    parsed = _lines(text)
    texts = ["".join(sentence.text for sentence in line) for line in parsed]
    marked = [any(sentence.has_mark for sentence in line) for line in parsed]
    voices = voices_of(texts, marked)
    # A title or a signature is known by its place, which the chat's own lines would shift.
    own = [n for n, voice in enumerate(voices) if voice in {LineVoice.PAPER, LineVoice.DOUBTFUL}]
    kinds = dict(zip(own, _kinds([parsed[n] for n in own]), strict=True))
    lines = []
    for n, sentences in enumerate(parsed):
        cited = tuple(
            tuple(dict.fromkeys(sentence.numbers))[:MAX_FACTS_OF_A_SENTENCE]
            for sentence in sentences
        )
        kind = kinds.get(n, BODY)
        lines.append(
            IncomingLine(
                texts[n], kind, cited, marked[n], voices[n] if kind == BODY else LineVoice.PAPER
            )
        )
    return lines


def parse_lines_with_notes(text: str) -> list[IncomingLine]:
    """Like `parse_lines`, but keep [1] as a footnote number. Raises UnusableAnswer."""
    shielded = _NOTE_NUMBER.sub(lambda number: number[0].translate(_SHIELD), text)
    return [replace(line, text=line.text.translate(_UNSHIELD)) for line in parse_lines(shielded)]


def doubt_about_ending(lines: Sequence[IncomingLine]) -> str:
    """Return a remark if the paper seems to break off in a sentence or after a heading, else ""."""
    last = next((line for line in reversed(lines) if line.voice is not LineVoice.CHAT), None)
    if last is None or last.kind in HEAD_KINDS | FOOT_KINDS or last.voice is LineVoice.OMISSION:
        return ""
    if last.cited[-1] or last.text.endswith(_STOPS):
        return ""
    return f"答复到“{last.text[-12:]}”为止，像是没有写完。是的话，请让大模型把全文再写一遍"


def cited_facts(
    numbers: Sequence[int], entries: Mapping[int, FactSheetEntry]
) -> tuple[tuple[str, str], ...]:
    """Return (key, digest) for each cited fact number; one not in `entries` gets `unknown.N`."""
    found = (
        entries.get(number, FactSheetEntry(number, f"{UNKNOWN_NUMBER}{number}"))
        for number in numbers
    )
    return tuple((entry.key, entry.digest) for entry in found)


def bare_words(text: str) -> str:
    """Return a paragraph without markup, citations, tags and spaces, to compare it with a copy."""
    words = CITATION_MARK.sub("", MARKS.sub("", without_markup(mask_id_numbers(text))))
    return "".join(words.translate(_BRACKETS).split())


def cites_facts(text: str) -> bool:
    """Whether a text has enough citation marks (［12］) to be a raw reply of a chat model."""
    return sum(bool(match[1]) for match in CITATION_MARK.finditer(text)) >= MIN_MARKS_OF_AN_ANSWER


def _lines(answer: str) -> list[list[_Sentence]]:
    if len(answer) > MAX_ANSWER_CHARS:
        raise UnusableAnswer(
            f"答复超过{MAX_ANSWER_CHARS // 10_000}万字，{_PASTE_AGAIN}请只粘贴文稿。"
        )
    if FACTS_HEADING in answer and re.search(r"(?m)^［1］", answer):
        raise UnusableAnswer(f"这是发给大模型的文字，{_PASTE_AGAIN}请粘贴大模型的答复。")
    lines: list[list[_Sentence]] = []
    written = mask_id_numbers(clean_reply(answer)).splitlines()
    for line in chain.from_iterable(map(split_off_asides, written)):
        sentences = _sentences(_closed_up(chip("", line).text), lines[-1][-1] if lines else None)
        if sentences:
            lines.append(sentences)
    if not lines:
        raise UnusableAnswer(f"答复是空的，{_PASTE_AGAIN}请让大模型重新写一次。")
    sizes = [len(sentence.text) for line in lines for sentence in line]
    if (
        sum(sizes) > MAX_PAPER_CHARS
        or len(sizes) > MAX_SENTENCES
        or max(sizes) > MAX_SENTENCE_CHARS
    ):
        raise UnusableAnswer(
            f"文稿超过{MAX_PAPER_CHARS // 10_000}万字或{MAX_SENTENCES}句，或者有一句超过"
            f"{MAX_SENTENCE_CHARS}字，{_PASTE_AGAIN}请让大模型写短一些。"
        )
    return lines


def _closed_up(line: str) -> str:
    """Remove the spaces that some chat models put around numbers: 5 月 12 日 → 5月12日."""
    return _SPACE_AT_NUMBER.sub("", line)


def _sentences(line: str, previous: _Sentence | None) -> list[_Sentence]:
    """Split a line into sentences, each with the fact numbers cited in it or right after it."""
    marks: list[tuple[int, str]] = []
    text, at = "", 0
    for match in CITATION_MARK.finditer(line):
        text = (text + line[at : match.start()]).rstrip()
        marks.append((len(text), match[1] or match[2] or match[3]))
        at = match.end() + len(line[match.end() :]) - len(line[match.end() :].lstrip())
    text += line[at:]
    if not MARKS.search(text):
        text = text.translate(_BRACKETS)
    sentences = [_Sentence(str(pieces[0])) for pieces in split_sentences([text])]
    for offset, inside in marks:
        if owner := _sentence_at(sentences, offset) or previous:
            owner.numbers += _numbers(inside)
            owner.has_mark = True
    _share_within_quotations(sentences)
    return sentences


def _sentence_at(sentences: Sequence[_Sentence], offset: int) -> _Sentence | None:
    end = 0
    for sentence in sentences:
        end += len(sentence.text)
        if offset <= end:
            return sentence
    return None


def _numbers(inside: str) -> Iterator[int]:
    for first, last in _RANGE.findall(normalize("NFKC", inside)):
        if last and 0 < int(last) - int(first) < MAX_FACTS_OF_A_SENTENCE:
            yield from range(int(first), int(last) + 1)
        else:
            yield from map(int, filter(None, (first, last)))


def _share_within_quotations(sentences: Sequence[_Sentence]) -> None:
    """Copy the citations at the end of a multi-sentence quotation to its earlier sentences."""
    waiting: list[_Sentence] = []
    depth = 0
    for sentence in sentences:
        depth += sentence.text.count("“") - sentence.text.count("”")
        if sentence.has_mark:
            for earlier in waiting:
                earlier.numbers, earlier.has_mark = sentence.numbers, True
        waiting = [*waiting, sentence] if depth > 0 and not sentence.has_mark else []


def _kinds(lines: Sequence[Sequence[_Sentence]]) -> list[str]:
    """Return each line's paragraph style; titles and signatures cannot be full sentences."""
    texts = ["".join(sentence.text for sentence in line) for line in lines]
    kinds = []
    for line, text, role in zip(lines, texts, classify_lines(texts) if texts else [], strict=True):
        is_bare = not text.endswith("。") and not any(sentence.numbers for sentence in line)
        is_placed = role in HEAD_KINDS | FOOT_KINDS and (is_bare or role == "title")
        is_placed = is_placed and "。" not in text
        kinds.append(role if is_placed else classify_heading(text)[0].value)
    return kinds_below_parts(kinds, texts)

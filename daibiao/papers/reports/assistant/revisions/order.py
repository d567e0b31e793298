"""Build the request for a model's revision: the instruction, the current text and the evidence."""

from collections.abc import Iterable, Mapping, Sequence

from pydantic import BaseModel

from daibiao.papers.reports.assistant.revisions.outline import body_indexes
from daibiao.papers.reports.assistant.revisions.placeholders import with_placeholders
from daibiao.papers.reports.check_results import CheckedSentence
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.drafts.sentences import fingerprint, sentences_of
from daibiao.papers.reports.writing.sheet.incoming import HEAD_KINDS
from daibiao.papers.reports.writing.sheet.outgoing import OutgoingFilter
from daibiao.papers.reports.writing.sheet.request import FACTS_HEADING, NumberedFact, fact_lines

POLISH = "把文字改得通顺、朴实，适合朗读，意思和篇幅不变。"
_TASK = (
    "请按修改要求，改写下面这份{name}{extent}，现稿{size}字。要求没有涉及的句子照原样保留。"
    "事实和数字只用现稿和依据里的，不要编造；没办成的不要写成办成。"
    "句号后的［12,31］是依据的编号，请保留，新写的句子也照样标出。"
    "{placeholders}只输出改好的{result}，连同小标题，不要省略，不加说明，不用 Markdown。"
)
_ON_PLACEHOLDERS = "[隐去ABCDE]这样的记号代表不外发的文字，用到就原样保留。"


class RevisionOrder(BaseModel):
    """A stored instruction to a model to revise a report.

    `seen` has a fingerprint of each paragraph at that time. `part` is the first index and the end
    of the paragraphs to revise, or None for the whole. `hidden` are the words that placeholders
    stand for, and `answered` the fingerprints of the paragraphs accepted from a model since.
    """

    instruction: str
    seen: list[str]
    part: tuple[int, int] | None = None
    hidden: list[str] = []
    answered: list[str] = []

    def is_current(self, draft: Draft) -> bool:
        return self.seen == fingerprints_of(draft)

    def part_in(self, draft: Draft) -> range | None:
        """Return the current indexes of the paragraphs to revise; None for all, or if lost."""
        if self.part is None:
            return None
        now, (first, end) = fingerprints_of(draft), self.part
        if now == self.seen:
            return range(first, end)
        places = {
            index: now.index(mark) for index, mark in enumerate(self.seen) if now.count(mark) == 1
        }
        start = places.get(first, places[first - 1] + 1 if first - 1 in places else None)
        stop = places[end - 1] + 1 if end - 1 in places else places.get(end)
        if end == len(self.seen) and stop is None:
            stop = len(now)
        if start is None or stop is None or start >= stop:
            return None
        return range(start, stop)


def fingerprints_of(draft: Draft) -> list[str]:
    return [fingerprint(paragraph.pieces) for paragraph in draft.paragraphs]


class RevisionRequest:
    """Builds the text that asks a model for a revision; `hidden` collects the masked words."""

    def __init__(
        self,
        draft: Draft,
        checked: Iterable[CheckedSentence],
        facts: Sequence[NumberedFact],
        outgoing: OutgoingFilter,
    ) -> None:
        self._draft, self._facts, self._outgoing = draft, facts, outgoing
        self._checked = {sentence.identity: sentence for sentence in checked}
        self.hidden: list[str] = []

    def text(self, order: RevisionOrder, name: str) -> str:
        """Return the request; `name` says what kind of paper this is."""
        draft, body = self._draft, body_indexes(self._draft)
        if order.part:
            indexes = [n for n in range(*order.part) if n in body] or [order.part[0]]
        else:
            indexes = [
                n for n, p in enumerate(draft.paragraphs) if n in body or p.kind in HEAD_KINDS
            ]
        numbers = {
            numbered.fact.address or numbered.fact.key: numbered.number for numbered in self._facts
        }
        parts = {
            "【修改要求】": [self._cleared(order.instruction)],
            "【现稿】": [self._marked(index, numbers) for index in indexes],
            FACTS_HEADING: [*fact_lines(self._facts)],
        }
        task = _TASK.format(
            name=name,
            extent="的一部分" if order.part else "",
            size=sum(
                len(draft.paragraphs[index].text)
                for index in indexes
                if order.part or index in body
            ),
            placeholders=_ON_PLACEHOLDERS if self.hidden else "",
            result="这一部分" if order.part else "全文",
        )
        blocks = ("\n".join([heading, *lines]) for heading, lines in parts.items())
        return "\n\n".join([task, *blocks]) + "\n"

    def _cleared(self, text: str) -> str:
        shown, hidden = with_placeholders(text, self._outgoing)
        self.hidden += hidden
        return shown

    def _marked(self, index: int, numbers: Mapping[tuple[str, int] | str, int]) -> str:
        line = ""
        for sentence in (
            candidate for candidate in sentences_of(self._draft) if candidate.paragraph == index
        ):
            if sentence.identity in self._checked:
                facts = self._checked[sentence.identity].facts
            else:
                facts = tuple(self._outgoing.book.facts_of(chip.code for chip in sentence.chips))
            keys = (fact.address or fact.key for fact in facts)
            cited = sorted({numbers[key] for key in keys if key in numbers})
            line += self._cleared(sentence.text)
            if cited and sentence.text.endswith(("。", "！", "”")):
                line += f"［{','.join(map(str, cited))}］"
        return line

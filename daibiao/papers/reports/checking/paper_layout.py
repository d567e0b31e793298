"""Tell where a sentence is in its paper: past work or future plans, and below which heading."""

from itertools import groupby

from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.checking.mentions import ValueMention
from daibiao.papers.reports.drafts.draft import BODY, NOTE, ROWS, Draft, Paragraph
from daibiao.papers.reports.drafts.sections import OUTLOOK, outlook_start
from daibiao.papers.reports.drafts.sentences import DraftSentence
from daibiao.text.prose.reported_year import is_title_of_plan

_WITHOUT_FACTS = frozenset({"issued_on", "number", "imprint", "annex", "corner", "postscript"})
_OWN_PARTS = lazy_re("(?:重点|主要)?(?:工作|任务|事)[。：]$")
_LOOKS_BACK = ("去年", "过去", "一年来")
_ANNOUNCES = lazy_re("以下|如下|下面|做好|抓好|报告")


class PaperLayout:
    """Tells which part of a paper a sentence is in: past work, shortcomings or future plans.

    A table or an annex is never in the future plans, unless the whole paper is a work plan
    (工作要点).
    """

    def __init__(self, draft: Draft) -> None:
        self._draft, self._is_all_plan = draft, is_title_of_plan(draft.title)
        self._headings: list[str] = []
        self._outlook: set[int] = set()
        self._plans: set[int] = set()
        self._blocks: dict[int, tuple[int, int]] = {}
        self._find_parts()
        self._find_tables()

    def _find_parts(self) -> None:
        heading, is_outlook, is_plan = "", False, False
        is_all_plan = self._is_all_plan
        for index, paragraph in enumerate(self._draft.paragraphs):
            self._headings.append("" if paragraph.level else heading)
            if paragraph.level:
                heading = paragraph.text.partition("。")[0]
            # A 下一步 inside the review ends with its section.
            if paragraph.kind == "annex" or self._ends_outlook(paragraph, index):
                is_outlook = is_plan = False
            if outlook_start(Draft((paragraph,))) == 0 and paragraph.kind != "title":
                is_outlook = True
            opening = paragraph.text.removeprefix("各位代表").lstrip("，！")
            opening = opening.partition("。" if paragraph.level else "，")[0]
            is_plan = is_plan or (is_outlook and bool(OUTLOOK.search(opening)))
            if is_outlook or is_all_plan:
                self._outlook.add(index)
            if is_all_plan or (is_plan and paragraph.kind not in ROWS):
                self._plans.add(index)

    def _ends_outlook(self, paragraph: Paragraph, index: int) -> bool:
        """Whether a heading ends a passage on future work by resuming the earlier numbering."""
        if not paragraph.level or index - 1 not in self._outlook:
            return False
        if paragraph.text.lstrip("（(").startswith(("一", "1")):
            return False
        earlier = reversed(range(index))
        paragraphs = self._draft.paragraphs
        sibling = next((n for n in earlier if paragraphs[n].level == paragraph.level), None)
        return sibling is not None and sibling not in self._outlook

    def _find_tables(self) -> None:
        paragraphs, starts = self._draft.paragraphs, self._draft.starts
        runs = groupby(range(len(paragraphs)), key=lambda index: paragraphs[index].kind in ROWS)
        for is_table, run in runs:
            indexes = [*run]
            for index in indexes:
                first, last = (indexes[0], indexes[-1]) if is_table else (index, index)
                self._blocks[index] = starts[first], starts[last] + len(paragraphs[last].text)

    def block_of(self, sentence: DraftSentence) -> tuple[int, int]:
        """Return the offsets of the sentence's paragraph, or of its whole table."""
        return self._blocks[sentence.paragraph]

    def heading_above(self, sentence: DraftSentence) -> str:
        return self._headings[sentence.paragraph]

    def is_review(self, sentence: DraftSentence) -> bool:
        return sentence.paragraph not in self._outlook

    def is_plan(self, sentence: DraftSentence) -> bool:
        """Whether the sentence is about future work; not one on last year in a work plan."""
        looks_back = self._is_all_plan and sentence.text.startswith(_LOOKS_BACK)
        return sentence.paragraph in self._plans and not looks_back

    def is_heading(self, sentence: DraftSentence) -> bool:
        """Whether the sentence is a heading, a title, a greeting or a signature."""
        paragraph = self._draft.paragraphs[sentence.paragraph]
        if paragraph.level:
            return sentence.start == self._draft.starts[sentence.paragraph]
        return paragraph.kind not in {BODY, NOTE, *ROWS}

    def is_prose(self, sentence: DraftSentence) -> bool:
        is_row = self._draft.paragraphs[sentence.paragraph].kind in ROWS
        return not (is_row or self.is_heading(sentence))

    def states_facts(self, sentence: DraftSentence) -> bool:
        """Whether the sentence can be checked, unlike the paper's date, number or imprint."""
        return self._draft.paragraphs[sentence.paragraph].kind not in _WITHOUT_FACTS

    def counts_own_parts(self, sentence: DraftSentence, mention: ValueMention) -> bool:
        """Whether the number only counts the paper's next points: 重点做好五项工作。"""
        if mention.amount is None or not mention.amount.is_in_words:
            return False
        text = sentence.text
        return bool(_OWN_PARTS.match(text, mention.end) and _ANNOUNCES.search(text))

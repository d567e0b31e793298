"""Find the paragraphs of a report that state its shortcomings and its coming tasks."""

import re
from collections.abc import Iterator

from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.drafts.draft import BODY, MARKS, Draft, Paragraph

MAX_HEADING = 30
OUTLOOK = lazy_re(
    "下一步|明年|来年|今后|下半年|新的一年|打算|主要任务|年的?工作(?:安排|计划|思路|要点|建议)"
)
_OPENS_OUTLOOK = lazy_re(
    r"(?:各位代表[，！])?(?:下一步|明年|新的一年|\d{4}年，?(?:我们|[镇乡]人大)?(?:计划|打算|将))"
)
_ADMITS = lazy_re("[还仍也]?存在.{0,12}(?:不足|问题|差距)|(?:还|仍)有.{0,6}(?:差距|不足)|的不足")
_FAULTS_TITLE = lazy_re("存在.{0,4}(?:问题|不足)|主要问题|问题[和与及]不足|不足之处")


def is_prose(paragraph: Paragraph) -> bool:
    """Whether a paragraph is running text, not a table row, picture, note or bare heading."""
    is_run_in = bool(paragraph.level) and "。" in paragraph.text
    return (paragraph.kind == BODY or is_run_in) and not paragraph.pictures


def outlook_start(draft: Draft) -> int:
    """Return the index of the first paragraph on shortcomings or coming tasks."""
    for index, paragraph in enumerate(draft.paragraphs):
        title = _section_title(paragraph)
        is_opening = _OPENS_OUTLOOK.match(paragraph.text) or _admits_faults(paragraph)
        if OUTLOOK.search(title) or _FAULTS_TITLE.search(title) or is_opening:
            return index
    return len(draft.paragraphs)


def _section_title(paragraph: Paragraph) -> str:
    """Return the words of a main heading, or of a short line that serves as one; else ""."""
    is_short = len(paragraph.text) <= MAX_HEADING and "。" not in paragraph.text
    is_title = paragraph.level == 1 or (is_short and (paragraph.level or paragraph.kind == BODY))
    return MARKS.sub("", paragraph.text).partition("。")[0] if is_title else ""


def fault_paragraphs(draft: Draft) -> Iterator[int]:
    """Yield the indexes of paragraphs that list shortcomings, by their opening or heading."""
    is_below_title = False
    for index, paragraph in enumerate(draft.paragraphs):
        if title := _section_title(paragraph):
            is_below_title = bool(_FAULTS_TITLE.search(title))
        if paragraph.text.startswith(("各位代表", "以上")) or _OPENS_OUTLOOK.match(paragraph.text):
            is_below_title = False
        if (
            is_prose(paragraph)
            and "。" in paragraph.text
            and (is_below_title or _admits_faults(paragraph))
        ):
            yield index
            is_below_title &= not OUTLOOK.search(paragraph.text)


def _admits_faults(paragraph: Paragraph) -> bool:
    opening = re.split("[。：]", paragraph.text)[0]
    is_about_us = re.search("我们|人大工作|成绩|^工作中|^存在", opening) and "针对" not in opening
    return bool(is_about_us and _ADMITS.search(opening))

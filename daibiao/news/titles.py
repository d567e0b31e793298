"""Propose an event's title: the headline, the file's name or a notice's clause, each whole."""

import re
from pathlib import PurePath

from daibiao.news.findings import Finding
from daibiao.news.source import Source
from daibiao.papers.reports.facts.phrases import full_session_name, session_numbers
from daibiao.records.activities.event_types import GROUP, OTHER, SESSION, find_cues

MAX_TITLE_LENGTH = 200
MAX_SUBJECT_LENGTH = 30
_CLAUSE_END = re.compile(r"[，。；！!\n]")
# What follows the verb in 学习代表法, but not in 学习时间：上午 or 培训结束后.
_OBJECT = re.compile(r"(?![时地期结对人])[^：:请]{2,}")
_BEFORE_THE_VERB = re.compile(r"^$|组织.*(?:小组|代表)$")
_LABELLED = re.compile(r"^(?:内容|主题)[：:]([^，。；]+)$")  # as our own notices have it
# What is left of a file's name without these says what the item is about: not so 信息12.docx.
_FILING_WORDS = re.compile(r"信息|简报|新闻|新建|文本|文档|副本|[稿第期号年月日]|[^一-鿿]")
_SERIAL_NUMBER = re.compile(r"^\d{1,3}[ ._、-]?(?=[一-鿿])(?![年月日届名个位项])")  # 13养老调研
_SESSION_NUMBERS = re.compile(
    r"[\d一二三四五六七八九十]{1,3}届\D{2,7}?[\d一二三四五六七八九十]{1,3}次"
)


def name_of_file(name: str) -> str:
    """Return the file's name without ending and serial number; nothing if no words are left."""
    stem = _SERIAL_NUMBER.sub("", PurePath(name).stem.strip())
    return stem if len(_FILING_WORDS.sub("", stem)) > 1 else ""


def find_titles(source: Source, file_name: str) -> list[Finding]:
    """Return the titles that the text has, the best first; all but that one are offers.

    A file's name with marks of filing, such as a date or a copy's number, is always an offer.
    """
    is_doubtful = False
    if source.is_news:
        titles = [source.headline, name_of_file(file_name)]
        is_doubtful = not source.headline and bool(_FILING_WORDS.search(titles[-1]))
    else:
        labelled = (match[1] for line in source.sentences if (match := _LABELLED.match(line)))
        titles = [*labelled, "" if "通知" in source.headline else source.headline]
    whole = dict.fromkeys(title for title in titles if 0 < len(title) <= MAX_TITLE_LENGTH)
    return [
        Finding("title", title, title, is_offer=is_doubtful or at > 0)
        for at, title in enumerate(whole)
    ]


def find_subjects(source: Source) -> list[Finding]:
    """Return a notice's clauses that say what will be done, such as 学习新修改的代表法.

    Such a clause opens with the word for a kind of event, or has it right after those who go:
    组织第一代表小组视察水渠. All but the first are offers.
    """
    clauses = (part for text in source.sentences for part in _CLAUSE_END.split(text))
    subjects = dict.fromkeys(
        clause[cue.match.start() :]
        for clause in clauses
        for cue in find_cues(clause)
        if cue.key not in {OTHER, GROUP}
        and _BEFORE_THE_VERB.search(clause[: cue.match.start()])
        and _OBJECT.fullmatch(clause, cue.match.end())
        and len(clause) - cue.match.start() <= MAX_SUBJECT_LENGTH
    )
    return [Finding("title", one, one, is_offer=at > 0) for at, one in enumerate(subjects)]


def find_session_name(*texts: str) -> list[Finding]:
    """Return a session's official name, made from the two numbers in the first text with both."""
    for text in texts:
        is_session = any(cue.key == SESSION for cue in find_cues(text))
        if is_session and (numbers := _SESSION_NUMBERS.search(text)):
            name = full_session_name(*session_numbers(numbers[0]))
            return [Finding("title", name, numbers[0])] if name else []
    return []

"""Sort the clauses of a news item into the parts of a story. No word is added to them."""

from __future__ import annotations

import re
from collections.abc import Iterator

from daibiao.lib.lazy_regex import lazy_re
from daibiao.reports.stories.anonymizing import anonymize, is_private_matter

MAX_PART_LENGTH = 200
# The first cue that a clause holds decides; a clause without one continues the clause before it.
_CUES = {
    "result": "^下一步|^今后|^目前|答复|承诺|将于|将在"
    "|已经?[^，到]{2,}|全部(?:修|完|解|更|清)|恢复正常",
    "action": "(?<!意见)(?<!条)建议(?![0-9办])|提议|要求(?!$)|强调"
    "|当[场即]|随即|协调|联系(?![群户选])",
    "problem": "反映|发现|指出|存在|村民说",
    "situation": "查看|察看|来到|走进|了解到|听取|询问|观摩|讲解|示范|围坐",
}
_SPEAKER = {
    "problem": lazy_re("^[^，]{0,12}?(?:反映|发现|指出)[，：]?"),
    "action": lazy_re("^[^，]{0,12}?(?:建议|提议)[，：]?"),
}
_ITEM = lazy_re("^(?:[一二三四五六][是要]|其[一二三]，)")
_SENTENCE = lazy_re("[^。！\n]+[。！]")
_ANNOUNCES_EVENT = lazy_re(r"\d\s*月\s*\d+\s*日|^近日|^日前")
_ONLY_COUNTS = lazy_re(r"(?:意见|建议|问题)\d+[条个件]")


def propose_from_news(news: str, *, as_lists: bool) -> dict[str, str]:
    """Return the parts that the text holds, one line for each statement.

    `as_lists` is for an inspection: its problems and proposals stand without their speakers.
    Other events tell what was seen and heard in one part.
    """
    lines: dict[str, list[str]] = {}
    for found, words in _statements(anonymize(news)):
        part = "problem" if found == "situation" and not as_lists else found
        line = _SPEAKER[part].sub("", words) if as_lists and part in _SPEAKER else words
        line = _ITEM.sub("", line)
        taken = lines.setdefault(part, [])
        if line and line not in taken and len("\n".join((*taken, line))) <= MAX_PART_LENGTH:
            taken.append(line)
    return {part: "\n".join(taken) for part, taken in lines.items() if taken}


def _statements(news: str) -> Iterator[tuple[str, str]]:
    for sentence in _SENTENCE.findall(news):
        is_lead = _ANNOUNCES_EVENT.search(sentence) and "反映" not in sentence
        if not is_lead and not is_private_matter(sentence):
            runs: list[tuple[str, str]] = []
            for half in sentence.strip("。！ \u3000").split("；"):
                is_next_item = runs and _ITEM.match(half)
                runs += [(runs[-1][0], half)] if is_next_item else _runs_of_clauses(half)
            yield from runs


def _runs_of_clauses(words: str) -> Iterator[tuple[str, str]]:
    runs: list[tuple[str, list[str]]] = []
    lead: list[str] = []  # who came where, before the clause that says what they saw
    for clause in words.split("，"):
        part = next((part for part, cue in _CUES.items() if re.search(cue, clause)), "")
        if _ONLY_COUNTS.search(clause) and part != "result":
            continue  # the register holds the counts
        if runs and (part in {"", runs[-1][0]} or runs[-1][0] == "result"):
            runs[-1][1].append(clause)
        elif part:
            has_lead = part in {"situation", "result"} and not runs
            runs.append((part, [*(lead if has_lead else ()), clause]))
        else:
            lead.append(clause)
    yield from ((part, "，".join(clauses)) for part, clauses in runs)

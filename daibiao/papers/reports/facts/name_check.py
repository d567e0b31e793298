"""Find unrecorded units and villages, and residents' names, in a draft's sentences."""

import re
from collections.abc import Iterator
from dataclasses import dataclass

from daibiao.papers.reports.drafts.draft import MARKS, Draft
from daibiao.papers.reports.facts.kinds import KINDS
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.stories.hints import SOMEBODY
from daibiao.text.proofreading.rule import Finding
from daibiao.text.prose.introduced_names import named_residents

CODE = "R003"
KIND = "name_not_in_records"
_LIST = r"(?P<names>[^，。；：\n\d]{2,80}?)"
_COUNT = r"(?:等|\d)[^，。；\n]{0,12}?"
_PREFIX = re.compile("^(?:全?[镇乡]|了)")


@dataclass(frozen=True)
class NameList:
    """A rule that checks a list of names in a sentence against the records.

    The regex `phrase` finds the list, `item` matches the items that are names, and `kind` and
    `column` say where those names are recorded.
    """

    phrase: str
    item: str
    kind: str
    column: str


_CHECKED = (
    NameList(f"对{_LIST}(?:{_COUNT})?(?:的工作)?(?:开展|进行)了?(?:工作|满意度)?(?:评议|测评)",
             ".{2,14}(?:站|所|办|院|中心|小学|中学)", "appraisal", "unit"),
    NameList(f"新建了?{_LIST}(?:{_COUNT})?(?:人大)?代表(?:之家|联络站)",
             ".{2,4}(?:村|社区)", "new_home", "name"),
    NameList(f"(?:到|赴|深入){_LIST}(?:{_COUNT})?(?:视察|调研)",
             ".{2,4}(?:村|社区)", "inspection", "event__place"),
)  # fmt: skip


def unrecorded_names(draft: Draft, facts: ReportFacts, end: int) -> Iterator[Finding]:
    """Yield a finding for each unit or village listed before offset `end` that is not on record.

    A register without records is not checked.
    """
    for check in _CHECKED:
        for match in re.finditer(check.phrase, draft.text[:end]):
            is_marked = MARKS.search(draft.text[match.end() :].partition("。")[0])
            if not is_marked and not draft.chips_in(*match.span("names")):
                yield from _unrecorded(check, match, facts)


def resident_names(draft: Draft, facts: ReportFacts) -> Iterator[Finding]:
    """Yield an error for each name in the draft that follows a word such as "villager" (村民)."""
    if not named_residents(draft.text):
        return
    for match in facts.residents.introduced(draft.text):
        message = "这里可能是群众的姓名，未经本人同意请改成“一位村民”等说法"
        yield Finding(
            *match.span(), "resident_name", "R007", "error", match[0], message, SOMEBODY, SOMEBODY
        )


def _unrecorded(check: NameList, match: re.Match[str], facts: ReportFacts) -> Iterator[Finding]:
    recorded = {*facts.rows(check.kind).values_list(check.column, flat=True)}
    if not recorded or "" in recorded:
        return
    for item in re.finditer("[^、和及]+", match["names"]):
        name, start = _PREFIX.sub("", item[0]), match.start("names") + item.start()
        is_known = any(name in known or _PREFIX.sub("", known) in name for known in recorded)
        if (
            re.fullmatch(check.item, name)
            and not is_known
            and not re.search("各|部分|有关|相关", name)
        ):
            message = f"这段时间“{KINDS[check.kind].label}”的记录里没有{item[0]}，请核对"
            yield Finding(start, start + len(item[0]), KIND, CODE, "error", item[0], message, None)

"""Check a deputies' home against each item of its standard: proved, missing or to be visited."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, replace

from daibiao.core.places.models import Home
from daibiao.lib.date_text import format_day
from daibiao.papers.binder.books import BOOKS_BY_SLUG
from daibiao.papers.binder.evidence import Scope, rows_in_volume
from daibiao.papers.binder.findings import UNSEEN, Fact, Finding, HomeFindings, State
from daibiao.papers.walls.wall import Walls
from daibiao.records.catalogue import BY_SLUG
from daibiao.records.homes.models import HomeCheck, StandardItem
from daibiao.records.homes.models.standards import Evidence, Result
from daibiao.records.homes.queries import items_in_force, last_checks
from daibiao.text.documents.printed_register import PrintedColumn, PrintedRegister

LOOK = "台账证明不了，请到现场查看"


@dataclass(frozen=True)
class InspectedItem:
    """One item of a home's standard with its result, and the on-site `check` that decided it.

    `item` is unsaved if it comes from the built-in sample standard.
    """

    item: StandardItem
    finding: Finding
    check: HomeCheck | None = None


@dataclass(frozen=True)
class Inspection:
    """A home's results on each item of its standard; `counts` has each record book's row count."""

    home: Home
    items: tuple[InspectedItem, ...]
    counts: dict[str, int]

    @property
    def standard(self) -> str:
        return "、".join(dict.fromkeys(inspected.item.standard.name for inspected in self.items))

    @property
    def summary(self) -> str:
        """A Chinese phrase that counts the standard's items by their result."""
        states = Counter(inspected.finding.state for inspected in self.items)
        return "，".join(f"{states[state]}项{state}" for state in State if states[state])

    @property
    def open_items(self) -> list[InspectedItem]:
        return [inspected for inspected in self.items if inspected.finding.state is not State.HAS]


def inspect_home(scope: Scope, walls: Walls | None = None) -> Inspection:
    """Check a home against the standards in force, using the year's records and today's boards.

    `walls` may be shared by the homes of a town.
    """
    home = scope.share.home
    walls = walls or Walls([home], scope.today, "")
    counts = {slug: rows_in_volume(BY_SLUG[slug], scope).count() for slug in BOOKS_BY_SLUG}
    findings = HomeFindings(home, scope, counts, walls)
    checked = last_checks([home], walls.on).get(home.pk)
    checks = checked.by_item if checked else {}
    items = tuple(
        _with_check(item, _from_records(item, findings), checks.get(item.pk), scope)
        for item in items_in_force(home.township)
    )
    return Inspection(home, items, counts)


def _from_records(item: StandardItem, findings: HomeFindings) -> Finding:
    """Return what the records show for an item; UNSEEN if it has details that need a visit.

    Records can show that 有场所 holds, but not 有场所：不少于30平方米.
    """
    head, _, details = item.text.replace(":", "：").replace("，", "：").partition("：")
    subject = head.strip(" 。；;").removeprefix("有")
    finding = findings.of_subject(subject)
    if finding is None:
        by_evidence = {Evidence.BOOK: findings.of_book, Evidence.BOARD: findings.of_board}
        finding = (
            by_evidence.get(Evidence(item.evidence), findings.of_equipment)(subject)
            if subject
            else UNSEEN
        )
    if details.strip() and finding.state is State.HAS:
        return replace(finding, state=State.UNSEEN)
    return finding


def _with_check(
    item: StandardItem, finding: Finding, check: HomeCheck | None, scope: Scope
) -> InspectedItem:
    """Return the item's result, with an on-site check overriding what the records show.

    Conclusive records win over a check from an earlier year, or one on equipment, whose register
    the check has already updated.
    """
    is_outdated = check and (
        item.evidence == Evidence.EQUIPMENT or check.checked_on < scope.period.first
    )
    if check is None or (is_outdated and finding.state is not State.UNSEEN):
        return InspectedItem(item, finding)
    note = f"（{check.evidence}）" if check.evidence else ""
    words = f"{format_day(check.checked_on)}查看：{check.get_result_display()}{note}"
    if check.result == Result.HAS:
        return InspectedItem(item, Finding(State.HAS, (*finding.facts, Fact(words))), check)
    return InspectedItem(item, Finding(State.LACKS, finding.facts, words), check)


def build_checklist(inspection: Inspection, scope: Scope) -> PrintedRegister:
    """Return a home's results on each item of its standard as a printable table."""
    headings: Sequence[str] = ("标准条目", "情况", "依据", "待补事项")
    return PrintedRegister(
        title=f"{scope.owner}标准对照表",
        lines=(
            f"标准：{inspection.standard}",
            f"台账年度：{scope.year}年",
            f"核对日期：{format_day(scope.today)}",
        ),
        columns=tuple(PrintedColumn(heading=heading) for heading in headings),
        rows=tuple(
            (
                inspected.item.text,
                inspected.finding.state.value,
                "，".join(fact.text for fact in inspected.finding.facts),
                LOOK if inspected.finding.state is State.UNSEEN else inspected.finding.lack,
            )
            for inspected in inspection.items
        ),
    )

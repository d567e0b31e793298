"""Build a deputies' home's wall boards from the registers, leaving out empty ones."""

import re
from collections import Counter
from collections.abc import Callable, Collection, Sequence
from dataclasses import replace
from datetime import date
from functools import cached_property
from itertools import groupby

from daibiao.core.files.store import path_of
from daibiao.core.people.queries import usual_level
from daibiao.core.places.models import Door, Home, Village
from daibiao.core.places.queries import period_of
from daibiao.lib.periods import Period
from daibiao.papers.reports.writing.sheet.outgoing import LEFT_OUT
from daibiao.papers.reports.writing.sheet.public_gate import PublicGate
from daibiao.papers.walls.deputies import MAX_VILLAGES, PublicDeputies, dates_of
from daibiao.papers.walls.queries import is_private
from daibiao.papers.walls.year_of_work import YearOfWork, count_known, of_members
from daibiao.records.homes.membership import Member, serves_whole_office
from daibiao.records.homes.models import HouseRule, WallBoard
from daibiao.records.homes.queries import rules_on
from daibiao.records.homes.rota import describe_pattern
from daibiao.records.homes.standard_items import without_number
from daibiao.records.plans.queries import Planned, year_plan
from daibiao.text.documents.boards import (
    Board,
    BoardKind,
    Content,
    Count,
    Deputy,
    DutyDay,
    Opinions,
    Plan,
    PlanLine,
    Roster,
    Rule,
    Rules,
    Strip,
)

MONTHS = 12
MAX_PLAN_LINES = 6
MAX_ITEMS_PER_LINE = 3
MAX_RULES = 6
MAX_RULE_LINES = 3
HOUSEHOLDS = "households.linked"
_SENTENCE = re.compile(r"[^。\n]+。?")


class Walls(PublicDeputies):
    """Builds the wall boards of some homes of one town; `site` is the base URL for QR codes."""

    def __init__(self, homes: Sequence[Home], on: date, site: str) -> None:
        super().__init__(homes, on)
        self.site, self.gate = site, PublicGate(self.town)
        self._plans: dict[int, list[Planned]] = {}
        self._years: dict[tuple[Home, int], YearOfWork] = {}

    def boards(
        self,
        home: Home,
        year: int,
        kinds: Collection[BoardKind] = tuple(BoardKind),
        deeds: Collection[str] | None = None,
    ) -> list[Board]:
        """Return a home's non-empty wall boards of these `kinds`.

        `year` and `deeds` are for the board on the deputies' year of work.
        """
        builders: dict[BoardKind, Callable[[], Content | None]] = {
            BoardKind.ROSTER: lambda: self._with_counts(home, self.roster(home)),
            BoardKind.PLAN: lambda: self.plan(home, self.plan_year(home)),
            BoardKind.RULES: lambda: self.rules(home),
            BoardKind.OPINIONS: lambda: self.opinions(home),
            BoardKind.WORK: lambda: self.year_of_work(home, year).build(deeds),
            BoardKind.STRIP: lambda: Strip(home.name),
        }
        contents = {kind: build() for kind, build in builders.items() if kind in kinds}
        town = self.town
        return [
            Board(
                kind=kind,
                home=full_name(home),
                content=content,
                issuer=town.issuer,
                wording=town.wording,
            )
            for kind, content in contents.items()
            if content
        ]

    def year_of_work(self, home: Home, year: int) -> YearOfWork:
        if (home, year) not in self._years:
            self._years[home, year] = YearOfWork(home, year, self.on, self.gate)
        return self._years[home, year]

    @cached_property
    def hanging(self) -> set[tuple[int, str]]:
        """The (home's primary key, board name) of each wall board that is now hanging."""
        rows = WallBoard.objects.counted().filter(home__in=self.homes, taken_down_on=None)
        return set(rows.values_list("home", "board"))

    def _clear_notice(self, text: str) -> str:
        """Redact an office's text for a board: officials' names stay, mobile numbers do not."""
        return self.gate.clear_notice(self.hide(text))

    # 代表公示栏

    @cached_property
    def _villages(self) -> dict[int | None, str]:
        return dict(Village.objects.filter(township=self.town).values_list("pk", "name"))

    def roster(self, home: Home) -> Roster | None:
        """Return the content of the board of a home's deputies, by group; None without any."""
        members = sorted(
            self.members[home.pk],
            key=lambda member: (member.group is None, member.group and member.group.pk),
        )
        if not members:
            return None
        # A home at which no group meets has its village's deputies, who may be part of a group.
        groups = {member.group if member.meets_here else None for member in members}
        whole = groups.pop() if len(groups) == 1 else None
        return Roster(tuple(map(self._deputy, members)), group=str(whole or ""))

    def _deputy(self, member: Member) -> Deputy:
        person, town, county = member.person, str(self.town), self.town.wording.county
        paired = self.households[person.pk]
        villages = [village for village, _ in paired.most_common() if village]
        village = f"{len(villages)}个村" if len(villages) > MAX_VILLAGES else "、".join(villages)
        upper = tuple(level for level in member.levels if level != usual_level(self.town))
        return Deputy(
            name=person.name,
            mandate=member.mandate(town, county),
            upper=replace(member, levels=upper[:1]).mandate(town, county).replace("人大", "")
            if upper
            else "",
            group=str(member.group or ""),
            role=member.role,
            post=self.hide(person.post),
            village=village or self._villages.get(person.village_id, ""),
            households=paired.total(),
            phone=self.phone_of(person),
            portrait=self.portraits.get(person.pk, ""),
        )

    def _with_counts(self, home: Home, roster: Roster | None) -> Roster | None:
        if roster is None:
            return None
        members = self.members[home.pk]
        groups = {member.group for member in members if member.group}
        counts = [Count("代表", len(members), "名")]
        if len(groups) > 1:
            has_whole_groups = members[0].meets_here or serves_whole_office(home, self.on)
            counts.append(Count("代表小组" if has_whole_groups else "分属小组", len(groups), "个"))
        if any(deputy.households for deputy in roster.deputies):
            has_all = serves_whole_office(home, self.on) and not any(m.meets_here for m in members)
            code = HOUSEHOLDS if has_all else of_members(HOUSEHOLDS, members)
            period = period_of(self.town, self.on.year).until(self.on)
            counts += count_known(home, period, {code: "联系群众"})
        return replace(roster, counts=tuple(counts))

    # 年度活动计划

    def plan_items(self, home: Home, year: int) -> tuple[list[Planned], bool]:
        """Return the home's work plan items or else the town's, and whether they are the town's."""
        if year not in self._plans:
            self._plans[year] = year_plan(self.town, self.on, year)
        groups = {member.group for member in self.members[home.pk] if member.meets_here}
        plan = self._plans[year]
        own = [entry for entry in plan if entry.item.home == home or entry.item.group in groups]
        return own or [
            entry for entry in plan if not (entry.item.home or entry.item.group)
        ], not own

    def plan_year(self, home: Home) -> int:
        """Return the year whose work plan goes on the wall.

        That is this year, or the next once it has a plan and this one is ending or has none.
        """
        year = self.on.year
        is_over = self.on.month == MONTHS or not self.plan_items(home, year)[0]
        return year + 1 if is_over and self.plan_items(home, year + 1)[0] else year

    def plan(self, home: Home, year: int) -> Plan | None:
        items, is_of_town = self.plan_items(home, year)
        days = tuple(
            DutyDay(held_on.month, held_on.day, tuple(person.name for person in day.serving))
            for day in self.receptions(home, Period.year(year))
            if (held_on := day.event.held_on) and not day.event.month_only
        )
        lines = tuple(_plan_lines(items, self.gate.clear))
        if not (lines or days):
            return None
        owner = self.town.wording("全镇") if is_of_town else ""
        place = f"地点：{self._clear_notice(home.address)}" if home.address else ""
        note = "　".join(filter(None, (self._reception_time(home, year), place)))
        return Plan(year, f"{owner}{year}年活动安排", lines, days, note)

    def _reception_time(self, home: Home, year: int) -> str:
        """Return the home's regular reception day and hours as text, or "" if irregular."""
        days = self.receptions(home, Period.year(year))
        pattern = describe_pattern(dates_of(days))
        hours = Counter(day.hours for day in days if day.hours).most_common(1)
        return self.hide(f"{pattern} {hours[0][0]}") if pattern and hours else pattern

    # 工作制度

    @cached_property
    def _rules(self) -> list[HouseRule]:
        return rules_on(self.town, self.on)

    def rules_of(self, home: Home) -> list[HouseRule]:
        return [rule for rule in self._rules if rule.home_id in (None, home.pk)]

    def rules(self, home: Home) -> Rules | None:
        worded = [rule for rule in self.rules_of(home) if rule.gist.strip() or rule.text.strip()]
        rules = tuple(
            Rule(self._clear_notice(rule.name), tuple(map(self._clear_notice, _rule_lines(rule))))
            for rule in worded[:MAX_RULES]
        )
        return Rules(rules) if rules else None

    # 群众意见办理

    @cached_property
    def doors(self) -> dict[int, Door]:
        doors = Door.objects.filter(home__in=self.homes, closed_on=None)
        return {door.home_id: door for door in doors}

    def opinions(self, home: Home) -> Opinions:
        door = self.doors.get(home.pk) if self.site else None
        visit = f"到{self._clear_notice(home.address) or self.hide(home.name)}找代表"
        when = self._reception_time(home, self.plan_year(home))
        ways = [("当面说", "\n".join(filter(None, (when, visit))))]
        if home.phone and not is_private(home.phone):
            ways.append(("打电话", home.phone))
        if door:
            ways.append(("扫码说", "用手机扫右边的码\n还能查办到哪一步"))
        else:
            ways.append(("找代表", "告诉联系您的人大代表"))
        return Opinions(tuple(ways), f"{self.site}{door.path}" if door else "")


def full_name(home: Home) -> str:
    """Return a home's name prefixed with its town's, without repeating any part."""
    town = str(home.township)
    if home.name.startswith(town):
        return home.name
    is_of_offices = re.match(f"{re.escape(town[-1])}(?:机关|政府|人大|代表)", home.name)
    return (town[:-1] if is_of_offices else town) + home.name


def with_photos(board: Board) -> Board:
    """Return the board with its deputies' photographs loaded, if it has any."""
    if not isinstance(board.content, Roster):
        return board
    deputies = (replace(deputy, photo=_photo(deputy.portrait)) for deputy in board.content.deputies)
    return replace(board, content=replace(board.content, deputies=tuple(deputies)))


def _photo(digest: str) -> bytes:
    try:
        return path_of(digest).read_bytes() if digest else b""
    except FileNotFoundError:  # doctor names the lost ones
        return b""


def _plan_lines(items: Sequence[Planned], clear: Callable[[str], str]) -> list[PlanLine]:
    """Return a board's plan lines: one per item, or per month or two if many; undated last.

    Each item is redacted separately, so that a private one does not remove the others.
    """
    what = {entry.item: clear(entry.item.content) for entry in items}

    def month_of(planned: Planned) -> int:
        return planned.when.first.month if planned.when else MONTHS + 1

    items = sorted((entry for entry in items if what[entry.item] != LEFT_OUT), key=month_of)
    if len(items) <= MAX_PLAN_LINES:
        return [
            PlanLine(_describe_time(entry, clear), what[entry.item], clear(entry.item.place))
            for entry in items
        ]
    step = 1 if len({*map(month_of, items)}) <= MAX_PLAN_LINES else 2
    lines = []
    for part, planned in groupby(items, key=lambda entry: (month_of(entry) - 1) // step):
        first, contents = part * step + 1, [*dict.fromkeys(what[entry.item] for entry in planned)]
        when = "其他" if first > MONTHS else f"{first}月" if step == 1 else f"{first}—{first + 1}月"
        rest = "等" if len(contents) > MAX_ITEMS_PER_LINE else ""
        lines.append(PlanLine(when, "、".join(contents[:MAX_ITEMS_PER_LINE]) + rest))
    return lines


def _describe_time(planned: Planned, clear: Callable[[str], str]) -> str:
    if planned.when is None:
        return clear(planned.item.due) or "其他"
    first, last = planned.when.first.month, planned.when.last.month
    return (
        f"{first}月"
        if first == last
        else "全年"
        if (first, last) == (1, MONTHS)
        else f"{first}—{last}月"
    )


def _rule_lines(rule: HouseRule) -> list[str]:
    """Return a house rule's summary as sentences, or else the first articles of its full text."""
    gist = rule.gist.strip()
    if not gist:
        articles = [line.strip() for line in rule.text.splitlines() if line.strip()]
        return [without_number(line) for line in articles[:MAX_RULE_LINES]]
    sentences = [without_number(sentence.strip()) for sentence in _SENTENCE.findall(gist)]
    return sentences if 0 < len(sentences) <= MAX_RULE_LINES else [gist]

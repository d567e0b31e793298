"""Check the requirements of a standard for deputies' homes against one home's records."""

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from enum import StrEnum
from functools import cached_property

from django.db.models import Sum

from daibiao.core.places.models import Home
from daibiao.lib.periods import Period
from daibiao.papers.binder.books import BOOKS, BOOKS_BY_SLUG
from daibiao.papers.binder.evidence import Scope, rows_in_volume
from daibiao.papers.walls.wall import Walls
from daibiao.records.catalogue import BY_SLUG
from daibiao.records.homes.actions import USABLE
from daibiao.records.homes.models import Equipment
from daibiao.text.documents.boards import BoardKind

MAX_NAMED = 4
MONEY_LABELS = {"budgets": {"amount": "预算"}, "funds": {"income": "拨入", "expense": "支出"}}


class State(StrEnum):
    HAS = "有"
    LACKS = "需补"
    UNSEEN = "待查看"  # only a look can tell


@dataclass(frozen=True)
class Fact:
    """A sentence of evidence, with the slug of the record `book` or `register` that shows it."""

    text: str
    book: str = ""
    register: str = ""


@dataclass(frozen=True)
class Action:
    """A link to the page where a missing requirement can be supplied.

    `target` is a register's slug, "home", "rota", "rules" or "boards".
    """

    label: str
    target: str


@dataclass(frozen=True)
class Finding:
    state: State
    facts: tuple[Fact, ...] = ()
    lack: str = ""
    action: Action | None = None


UNSEEN = Finding(State.UNSEEN)


def _found(facts: list[Fact], lack: str, action: Action) -> Finding:
    if lack:
        return Finding(State.LACKS, tuple(facts), lack, action)
    return Finding(State.HAS, tuple(facts))


def _listed(names: list[str]) -> str:
    return "、".join(names[:MAX_NAMED]) + ("等" if len(names) > MAX_NAMED else "")


class HomeFindings:
    """Checks each requirement of a home's standard against its records and wall boards.

    `counts` has the year's number of rows in each record book, by slug.
    """

    def __init__(self, home: Home, scope: Scope, counts: Mapping[str, int], walls: Walls) -> None:
        self.home, self.scope, self.counts, self.walls = home, scope, counts, walls

    def of_subject(self, subject: str) -> Finding | None:
        """Return the finding for a requirement such as 场所 or 制度; None for an unknown one."""
        readers: dict[str, Callable[[], Finding]] = {
            "(?:固定|活动)*(?:场所|场地|阵地)": self._place,
            "牌子|标牌|标识|门牌": lambda: self.of_equipment("牌"),
            "(?:办公)?(?:设施|设备)": self._equipment,
            "组织|人员|队伍": self._organisation,
            "(?:工作|规章)?制度": self._rules,
            "(?:年度|工作|活动)*计划": self._plan,
            "活动": self._activities,
            "联系户?": self._contacts,
            "台账|簿册|记录": self._books,
            "(?:活动|工作)?经费(?:保障)?": self._funds,
        }
        return next(
            (read() for words, read in readers.items() if re.fullmatch(words, subject)), None
        )

    @cached_property
    def _things(self) -> list[Equipment]:
        rows = Equipment.objects.counted().filter(home=self.home)
        return list(rows.exclude(bought_on__gt=self.scope.today))

    @cached_property
    def _hanging(self) -> set[str]:
        return {name for home, name in self.walls.hanging if home == self.home.pk}

    def of_equipment(self, name: str) -> Finding:
        """Return whether the home has the named equipment; one usable piece is enough.

        The figure 配齐设施 uses the same rule.
        """
        things = [
            thing
            for thing in self._things
            if thing.item.removesuffix("子").endswith(name.removesuffix("子"))
        ]
        if not things:
            return UNSEEN
        if usable := [thing.item for thing in things if _is_usable(thing)]:
            return Finding(State.HAS, (Fact(f"已登记{usable[0]}", register="equipment"),))
        return _found([], _describe_fault(things[-1]), Action("登记设施", "equipment"))

    def of_book(self, name: str) -> Finding:
        named = [book for book in BOOKS if re.search(book.cue, name)]
        if len(named) != 1:
            return UNSEEN
        facts = self._book_facts(named[0].slug)
        return _found(facts, "" if facts else "本年没有记录", Action("照实补登", named[0].slug))

    def of_board(self, name: str) -> Finding:
        """Return whether the records show the named wall board as hanging: HAS or else UNSEEN.

        A rule printed on the board of house rules (工作制度) counts too.
        """
        rules = self.walls.rules(self.home) if BoardKind.RULES.label in self._hanging else None
        if name in {*self._hanging, *(rule.name for rule in (rules.rules if rules else ()))}:
            return Finding(State.HAS, (Fact("已登记上墙", register="wall-boards"),))
        return UNSEEN

    def _book_facts(self, *slugs: str) -> list[Fact]:
        facts = []
        for slug in filter(self.counts.__getitem__, slugs):
            unit = "户" if slug == "households" else "条"
            facts.append(Fact(f"{BOOKS_BY_SLUG[slug].subject}{self.counts[slug]}{unit}", book=slug))
        return facts

    def _place(self) -> Finding:
        area = f"{self.home.area.normalize():f}平方米" if self.home.area else ""
        facts = [Fact(text, register="homes") for text in (self.home.address, area) if text]
        return _found(facts, "" if facts else "没有登记位置和面积", Action("填写位置", "home"))

    def _equipment(self) -> Finding:
        if not self._things:
            return UNSEEN
        usable = [*dict.fromkeys(thing.item for thing in self._things if _is_usable(thing))]
        faults = [_describe_fault(thing) for thing in self._things if thing.item not in usable]
        facts = [Fact(_listed(usable), register="equipment")] if usable else []
        return _found(facts, _listed(faults), Action("登记设施", "equipment"))

    def _organisation(self) -> Finding:
        members = self.walls.members[self.home.pk]
        if not members:
            return _found(
                [],
                "没有代表归到这里：是镇级的请填类型，是村里的请填所属村",
                Action("修改登记", "home"),
            )
        facts = [Fact(f"{len(members)}名代表", register="deputies")]
        if groups := {member.group for member in members if member.group}:
            facts.append(Fact(f"分属{len(groups)}个小组", register="groups"))
        return Finding(State.HAS, tuple(facts))

    def _rules(self) -> Finding:
        rules = self.walls.rules_of(self.home)
        if not rules:
            return _found([], "还没有登记制度", Action("用范本", "rules"))
        facts = [Fact(f"{len(rules)}项制度", register="house-rules")]
        if not self._hanging & {BoardKind.RULES.label, *(rule.name for rule in rules)}:
            return _found(facts, "还没有登记上墙", Action("看展板", "boards"))
        return Finding(State.HAS, (*facts, Fact("已上墙", register="wall-boards")))

    def _plan(self) -> Finding:
        year = self.walls.plan_year(self.home)
        items, is_of_town = self.walls.plan_items(self.home, year)
        if not items:
            return _found([], f"还没有{year}年的计划", Action("登记计划", "plan-items"))
        owner = self.scope.township.wording("全镇") if is_of_town else ""
        facts = [Fact(f"{owner}{year}年计划{len(items)}项", register="plan-items")]
        if days := self.walls.receptions(self.home, Period.year(year)):
            facts.append(Fact(f"接待日{len(days)}个", register="receptions"))
        return _found(facts, "" if days else "还没有排接待日", Action("排接待日", "rota"))

    def _activities(self) -> Finding:
        facts = self._book_facts("trainings", "inspections", "activities", "receptions")
        return _found(
            facts, "" if facts else "本年没有活动的记录", Action("照实补登", "activities")
        )

    def _contacts(self) -> Finding:
        facts, members = self._book_facts("households", "visits"), self.walls.members[self.home.pk]
        if not self.counts["households"]:
            return _found(facts, "还没有登记联系户", Action("登记联系户", "households"))
        if without := sum(not self.walls.households[member.person.pk] for member in members):
            return _found(
                facts, f"{without}名代表没有登记联系户", Action("登记联系户", "households")
            )
        lack = "" if self.counts["visits"] else "本年没有走访的记录"
        return _found(facts, lack, Action("照实补登", "visits"))

    def _books(self) -> Finding:
        empty = [book for book in BOOKS if not self.counts[book.slug]]
        facts = [Fact(f"{len(BOOKS) - len(empty)}本有记录")] if len(empty) < len(BOOKS) else []
        if not empty:
            return Finding(State.HAS, tuple(facts))
        names = _listed([book.subject for book in empty])
        return _found(facts, f"{names}{len(empty)}本没有记录", Action("照实补登", empty[0].slug))

    def _funds(self) -> Finding:
        facts: list[Fact] = []
        for slug, labels in MONEY_LABELS.items():
            rows = rows_in_volume(BY_SLUG[slug], self.scope).filter(home=self.home)
            sums = rows.aggregate(*(Sum(field) for field in labels))
            facts += [
                Fact(f"{label}{amount.normalize():f}元", register=slug)
                for field, label in labels.items()
                if (amount := sums[f"{field}__sum"])
            ]
        lack = "" if facts else f"没有登记这一家{self.scope.year}年的经费"
        return _found(facts, lack, Action("登记经费", "budgets"))


def _is_usable(thing: Equipment) -> bool:
    return thing.quantity != 0 and thing.condition in USABLE


def _describe_fault(thing: Equipment) -> str:
    is_absent = thing.condition in (*USABLE, "missing")
    return f"缺{thing.item}" if is_absent else f"{thing.item}{thing.get_condition_display()}"

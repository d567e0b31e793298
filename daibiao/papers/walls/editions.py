"""Store what a wall board showed when it was printed, and tell why it is now out of date."""

import hashlib
import json
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import asdict, dataclass, replace
from datetime import date
from typing import Any

from daibiao.core.places.models import Home, HomeState, Township
from daibiao.core.places.queries import period_of
from daibiao.core.registers.standing import Standing
from daibiao.lib.periods import Period
from daibiao.papers.walls.wall import Walls, full_name
from daibiao.papers.walls.year_of_work import YearOfWork
from daibiao.records.homes.models import BoardPrint
from daibiao.text.documents.boards import Board, BoardKind, Content, Roster

Stored = Mapping[str, Any]
MAX_NAMES = 3
_COMBINED_MONTHS = re.compile(r"((?:\d+、)+\d+)月(\d+)日")  # older boards wrote 3、7、11月15日


@dataclass(frozen=True)
class StaleBoard:
    """A printed board that no longer matches the registers.

    It `has_successor` if a newer edition that matches them is printed and does not hang yet.
    """

    home: Home
    print: BoardPrint
    changes: tuple[str, ...]
    has_successor: bool = False

    @property
    def heading(self) -> str:
        state = "过时了" if self.print.board.put_up_on else "印好未上墙，已过时"
        waiting = "（新版还没有登记上墙）" if self.has_successor else ""
        return f"{self.print.board.board}{state}{waiting}"


def serialize_board(board: Board) -> dict[str, Any]:
    """Return what the board shows as JSON values."""
    return {"kind": board.kind.value, "home": board.home, **_serialize(board.content)}


def _serialize(content: Content | None) -> dict[str, Any]:
    if isinstance(content, Roster):
        content = replace(content, deputies=tuple(replace(d, photo=b"") for d in content.deputies))
    values = asdict(content) if content else {}
    plain: dict[str, Any] = json.loads(json.dumps(values, default=bytes.decode))
    return plain


def digest_of(contents: Stored) -> str:
    text = json.dumps(contents, ensure_ascii=False, sort_keys=True)
    return hashlib.sha256(text.encode()).hexdigest()


def newest_prints(town: Township, homes: Sequence[Home] | None = None) -> list[BoardPrint]:
    """Return the last printing of each board of the open homes that hangs or is to be hung."""
    return [editions[-1] for editions in editions_in_use(town, homes)]


def editions_in_use(town: Township, homes: Sequence[Home] | None) -> list[list[BoardPrint]]:
    """Return, for each board, a list of the hanging printing and any newer one not yet hung."""
    prints = BoardPrint.objects.filter(
        board__home__township=town,
        board__taken_down_on=None,
        board__standing__in=(Standing.CONFIRMED, Standing.PLANNED),
    ).exclude(board__home__state=HomeState.CLOSED)
    if homes is not None:
        prints = prints.filter(board__home__in=homes)
    rows = prints.select_related("board__home__township").order_by("pk")
    in_use: dict[tuple[int, BoardKind], list[BoardPrint]] = {}
    for row in rows:
        key = row.board.home_id, kind_of(row)
        hanging = [printed for printed in in_use.get(key, ()) if printed.board.put_up_on]
        in_use[key] = [row] if row.board.put_up_on else [*hanging, row]
    return list(in_use.values())


def kind_of(printed: BoardPrint) -> BoardKind:
    """Return a printing's board type; ROSTER for the single board of earlier releases."""
    return BoardKind(printed.contents.get("kind", BoardKind.ROSTER))


def printed_deeds(prints: Iterable[BoardPrint], year: int) -> list[str] | None:
    """Return the achievements listed on the printed board of a year's work; None if unprinted."""
    for printed in prints:
        if kind_of(printed) is BoardKind.WORK and printed.contents["year"] == year:
            return [deed["title"] for deed in printed.contents["deeds"]]
    return None


def stale_boards(
    town: Township, on: date, site: str, homes: Sequence[Home] | None = None
) -> list[StaleBoard]:
    """Return the boards that are out of date, of `homes` or of all."""
    boards = editions_in_use(town, homes)
    if not boards:
        return []
    walls = Walls(list({editions[0].board.home: None for editions in boards}), on, site)
    return [stale for editions in boards if (stale := find_stale(editions, walls))]


def find_stale(editions: Sequence[BoardPrint], walls: Walls) -> StaleBoard | None:
    """Return the first outdated printing among one board's `editions_in_use`, or None.

    A hanging one stays outdated until another is hung in its place, not merely printed.
    """
    changes = {row: find_changes(row, walls) for row in editions}
    row = next((row for row in editions if changes[row]), None)
    return StaleBoard(row.board.home, row, changes[row], not changes[editions[-1]]) if row else None


def find_changes(printed: BoardPrint, walls: Walls) -> tuple[str, ...]:
    """Return the reasons why a printed board is out of date; past reception days are none."""
    home, before = printed.board.home, printed.contents
    if "kind" not in before:
        return tuple(_single_board_changes(printed, walls))
    changes = [] if before["home"] == full_name(home) else ["名称有变"]
    match kind_of(printed):
        case BoardKind.ROSTER:
            now = _serialize(walls.roster(home)).get("deputies", [])
            changes += _deputy_changes(before["deputies"], now)
        case BoardKind.PLAN:
            changes += _plan_changes(before, home, walls)
        case BoardKind.RULES if before["rules"] != _serialize(walls.rules(home)).get("rules"):
            changes.append("制度有变")
        case BoardKind.OPINIONS:
            changes += _way_changes(before, home, walls)
        case BoardKind.WORK:
            changes += _work_changes(printed, walls)
    return tuple(changes)


def _deputy_changes(before: Sequence[Stored], now: Sequence[Stored]) -> Iterator[str]:
    """Yield messages on deputies added, removed or changed; namesakes are matched by order."""
    printed, current = _by_name(before), _by_name(now)
    both = [key for key in printed if key in current]
    hidden = [
        key
        for key in both
        if any(printed[key][part] and not current[key][part] for part in ("portrait", "phone"))
    ]
    changed = [key for key in both if key not in hidden and printed[key] != current[key]]
    for keys, words in (
        ([key for key in printed if key not in current], "{}已不在名单"),
        ([key for key in current if key not in printed], "新增{}"),
        (hidden, "{}不再公开照片或电话，请尽快换下"),
        (changed, "{}的情况有变"),
    ):
        if keys:
            more = f"等{len(keys)}人" if len(keys) > MAX_NAMES else ""
            yield words.format("、".join(name for name, _ in keys[:MAX_NAMES]) + more)


def _by_name(deputies: Sequence[Stored]) -> dict[tuple[str, int], Stored]:
    names = [deputy["name"] for deputy in deputies]
    return {(name, names[:at].count(name)): deputies[at] for at, name in enumerate(names)}


def _plan_changes(before: Stored, home: Home, walls: Walls) -> Iterator[str]:
    year, today = before["year"], walls.on
    if year < today.year:
        yield f"印的是{year}年的"
        return
    now = _serialize(walls.plan(home, year))

    def coming(plan: Stored) -> list[Stored]:
        days = plan.get("days", ())
        return [day for day in days if date(year, day["month"], day["day"]) >= today]

    if before["lines"] != now.get("lines", []):
        yield "年度安排有变"
    if coming(before) != coming(now):
        yield "接待日有变"
    elif now and before["note"] != now["note"]:
        yield "接待时间或地点有变"


def _way_changes(before: Stored, home: Home, walls: Walls) -> Iterator[str]:
    # The last way is the code's, or stands in for it.
    if before["ways"][:-1] != _serialize(walls.opinions(home))["ways"][:-1]:
        yield "接待时间、地点或电话有变"
    yield from _code_changes(before["address"], home, walls)


def _code_changes(printed: str, home: Home, walls: Walls) -> Iterator[str]:
    """Yield a message if a board's QR address is outdated, or a code can now be added.

    Where no site is set, a board needs no code, and only the path of a printed one is compared.
    """
    door = walls.doors.get(home.pk)
    if not printed:
        if walls.site:
            yield "现在可以加印二维码"
    elif not (door and printed.endswith(walls.site + door.path)):
        yield "二维码的网址有变"


def _work_changes(printed: BoardPrint, walls: Walls) -> Iterator[str]:
    """Yield the reasons why a printed 代表履职情况 board is outdated.

    The current year is compared up to the day of printing, or each new record would outdate it.
    """
    home, before, today = printed.board.home, printed.contents, walls.on
    year, last = before["year"], period_of(home.township, before["year"]).last
    if year < today.year - 1:
        yield f"印的是{year}年的"
    elif printed.printed_on < last < today:
        yield f"印的不是{year}年全年的"
    else:
        titles = [deed["title"] for deed in before["deeds"]]
        now = _serialize(YearOfWork(home, year, printed.printed_on, walls.gate).build(titles))
        if before["counts"] != now.get("counts", []):
            yield "数字有变"
        if before["deeds"] != now.get("deeds", []):
            yield "办成的实事有变"


def _single_board_changes(printed: BoardPrint, walls: Walls) -> Iterator[str]:
    """Yield why an earlier release's single board, stored in the audit log, is outdated."""
    home, before, day = printed.board.home, printed.contents, printed.printed_on
    period = Period(day, date.max) if before.get("coming_only") else Period.year(day.year)

    def expand(found: re.Match[str]) -> str:
        return "、".join(f"{month}月{found[2]}日" for month in found[1].split("、"))

    deputies = [
        {key: deputy.get(key, "") for key in ("name", "mandate", "area", "phone")}
        | {"duty": _COMBINED_MONTHS.sub(expand, deputy["duty"]), "portrait": deputy["photo"]}
        for deputy in before["deputies"]
    ]
    if before["home"] != home.name:
        yield "名称有变"
    yield from _deputy_changes(deputies, [asdict(deputy) for deputy in walls.listed(home, period)])
    if before["year"] < walls.on.year and before["plan"]:
        yield f"印的是{before['year']}年的安排"
    rules = [[walls.hide(str(rule)), walls.hide(rule.gist)] for rule in walls.rules_of(home)]
    if any(rule not in rules for rule in before["rules"]):
        yield "制度有变"
    phones = [words.partition("，")[0] for way, words in before["ways"] if way == "打电话"]
    if phones not in ([], [home.phone]):
        yield "电话有变"
    yield from _code_changes(before["address"], home, walls)

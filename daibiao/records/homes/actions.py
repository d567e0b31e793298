"""Write home standards, checks and wall boards, and close homes."""

from collections.abc import Mapping, Sequence
from datetime import date, timedelta
from functools import partial

from django.core.exceptions import ValidationError
from django.db import transaction

from daibiao.core.people.models import Group
from daibiao.core.places.actions import close_home
from daibiao.core.places.models import Home, Township
from daibiao.core.places.shared_rows import as_shared
from daibiao.core.registers.actions import delete, save, save_new
from daibiao.core.registers.author import Author
from daibiao.core.registers.dated_changes import change_from_day, move_change
from daibiao.core.registers.former_values import (
    former_values_of,
    had_former_value,
    value_of_day,
)
from daibiao.core.registers.row_creation import record_all
from daibiao.core.registers.standing import Standing
from daibiao.records.events.models import Event
from daibiao.records.homes.closing import call_off
from daibiao.records.homes.models import (
    Equipment,
    HomeCheck,
    HomeStandard,
    HouseRule,
    StandardItem,
    WallBoard,
)
from daibiao.records.homes.models.equipment import Condition
from daibiao.records.homes.models.standards import Evidence, Result
from daibiao.records.homes.queries import rules_of_home
from daibiao.records.homes.rule_templates import WALL_TEMPLATES, unused_templates
from daibiao.records.homes.standard_templates import SAMPLE

CONFIRMED = Standing.CONFIRMED
USABLE = (Condition.GOOD, "")
CONDITIONS = {
    Result.HAS: Condition.GOOD,
    Result.PART: Condition.BROKEN,
    Result.MISSING: Condition.MISSING,
}


@transaction.atomic
def set_standard(
    *, standard: HomeStandard, items: Sequence[StandardItem], by: Author
) -> HomeStandard:
    """What a home of this township, or of every township of a county, must have, e.g. 十有."""
    place, author = _write_scope(standard, by)
    save(row=standard, township=place, by=author)
    save_new(rows=items, township=place, by=author)
    return standard


def _write_scope(standard: HomeStandard, by: Author) -> tuple[int, Author]:
    """Return the township (0 for a county) and author to write with. Raises NotAllowed."""
    if standard.county_id is None:
        return standard.township_id or 0, by
    by.must_write_county(standard.county_id)
    return 0, as_shared(by)


@transaction.atomic
def save_standard(
    *, standard: HomeStandard, wanted: Mapping[str, Evidence], by: Author
) -> HomeStandard:
    """New items are added; one that left the list is no longer required and keeps its checks."""
    existing = {item.text: item for item in standard.items.all()} if standard.pk else {}
    new = [
        StandardItem(standard=standard, text=text, evidence=evidence)
        for text, evidence in wanted.items()
        if text not in existing
    ]
    set_standard(standard=standard, items=new, by=by)
    for text, item in existing.items():
        require_item(item=item, required=text in wanted, by=by)
    return standard


@transaction.atomic
def drop_standard(*, standard: HomeStandard, by: Author) -> None:
    """Raises StillUsed where a home was checked by it, NotAllowed."""
    place, author = _write_scope(standard, by)
    delete(rows=standard.items.all(), township=place, by=author, verb="withdraw")
    delete(rows=[standard], township=place, by=author, verb="withdraw")


@transaction.atomic
def require_item(*, item: StandardItem, required: bool, by: Author) -> StandardItem:
    """Make the item required or optional, keeping its checks."""
    if item.required != required:
        item.required = required
        place, author = _write_scope(item.standard, by)
        save(row=item, township=place, by=author)
    return item


@transaction.atomic
def demand_equipment(*, township: Township, items: Sequence[str], by: Author) -> HomeStandard:
    """Set the equipment without which a home does not pass. Raises NotAllowed."""
    standard = HomeStandard(township=township, name="设施配备标准")
    wanted = dict.fromkeys(item.strip() for item in items if item.strip())
    rows = [StandardItem(standard=standard, text=i, evidence=Evidence.EQUIPMENT) for i in wanted]
    return set_standard(standard=standard, items=rows, by=by)


@transaction.atomic
def check_home(*, checks: Sequence[HomeCheck], township: int, by: Author) -> None:
    """Save the checks and update the equipment register, which decides if a home is complete.

    A check holds from its day until the next one, even if that was entered before it.
    A check of the sample standard stores that standard.
    """
    if unsaved := [check.item for check in checks if not check.item.pk]:
        standard = unsaved[0].standard
        save_standard(standard=standard, wanted=dict(SAMPLE.items), by=by)
        stored = {item.text: item for item in standard.items.all()}
        for check in checks:
            check.item = check.item if check.item.pk else stored[check.item.text]
    save_new(rows=checks, township=township, by=by)
    for check in checks:
        if check.item.evidence == Evidence.EQUIPMENT:
            later = HomeCheck.objects.filter(
                home=check.home, item=check.item, checked_on__gt=check.checked_on
            )
            for one in (check, *later):
                _sync_equipment(one, township, by)


def _sync_equipment(check: HomeCheck, township: int, by: Author) -> None:
    """Update the equipment register, from the day of the check, where it disagrees."""
    day, condition = check.checked_on, CONDITIONS[Result(check.result)]
    listed = Equipment.objects.filter(
        home=check.home, item__endswith=check.item.text, standing=CONFIRMED
    )
    things = list(listed.exclude(bought_on__gt=day))
    good = [thing for thing in things if _was_usable(thing, day)]
    repaired = [] if good else things[-1:]
    for thing in repaired if check.result == Result.HAS else good:
        change = partial(change_from_day, row=thing, on=day, township=township, by=by)
        change(column="condition", value=condition)
        if value_of_day(thing, "quantity", day) == 0:
            change(column="quantity", value=None)
        save(row=thing, township=township, by=by)
    if not things and condition != Condition.MISSING:
        thing = Equipment(home=check.home, item=check.item.text, condition=condition, bought_on=day)
        save(row=thing, township=township, by=by)


def _was_usable(thing: Equipment, day: date) -> bool:
    is_there = value_of_day(thing, "quantity", day) != 0
    return is_there and value_of_day(thing, "condition", day) in USABLE


@transaction.atomic
def adopt_rule_templates(*, home: Home, on: date, by: Author) -> list[HouseRule]:
    """Record, for all homes, the templates for the wall that the home lacks. Raises NotAllowed."""
    rules = [
        HouseRule(township=home.township, name=one.name, gist=one.gist, text=one.text)
        for one in unused_templates(rules_of_home(home, on))
        if one in WALL_TEMPLATES
    ]
    record_all(rows=rules, township=home.township_id, by=by)
    return rules


@transaction.atomic
def put_up_boards(*, boards: Sequence[WallBoard], township: int, by: Author) -> None:
    save_new(rows=boards, township=township, by=by)


@transaction.atomic
def take_board_down(*, board: WallBoard, on: date, by: Author) -> WallBoard:
    if board.taken_down_on is not None:
        raise ValidationError("这块展板已经撤下。")
    board.taken_down_on = on
    save(row=board, township=board.home.township_id, by=by, verb="take_down")
    return board


@transaction.atomic
def hang_board(*, board: WallBoard, on: date, by: Author) -> WallBoard:
    """Note that a printed board hangs, and that the older one of the same name was taken down."""
    if board.put_up_on is not None:
        raise ValidationError("这块展板已经登记上墙。")
    before = WallBoard.objects.filter(
        home=board.home, board=board.board, taken_down_on=None, put_up_on__isnull=False
    )
    for old in before.filter(put_up_on__lte=on, standing=CONFIRMED):
        take_board_down(board=old, on=on, by=by)
    board.put_up_on, board.standing = on, CONFIRMED
    save(row=board, township=board.home.township_id, by=by, verb="put_up")
    return board


@transaction.atomic
def retire_home(
    *, home: Home, on: date, into: Home | None, by: Author, cancelled: Sequence[Event] = ()
) -> Home:
    """Close the home, or merge it: then its groups meet in the other home from that day.

    The planned events in `cancelled` are called off; `closing.py` settles the others.
    """
    township = home.township_id
    groups = Group.objects.filter(township=township).exclude(dissolved_on__lte=on)
    if home.closed_on and home.closed_on != on:  # the day of an earlier merger is corrected
        eve = home.closed_on - timedelta(days=1)
        for group in groups.filter(had_former_value(Group, "home", [home.pk], eve)):
            move_change(
                row=group, column="home", old=home.closed_on, new=on, township=township, by=by
            )
    for event in cancelled:
        call_off(event, f"{home}停用", by)
    close_home(home=home, on=on, into=into, by=by)
    if into is not None:
        for group in groups.filter(home=home):
            arrival = former_values_of(group).filter(column="home", until__gt=on).last()
            day = arrival.until if arrival else on
            change_from_day(row=group, column="home", value=into, on=day, township=township, by=by)
            save(row=group, township=township, by=by)
    return home

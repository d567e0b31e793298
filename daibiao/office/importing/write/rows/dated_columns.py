"""Change dated columns as the form does: from a day, which is chosen once for a table."""

from collections.abc import Sequence
from copy import copy
from datetime import date
from functools import cache
from typing import cast

from django.db.models import Model

from daibiao.core.people.models import GroupRole
from daibiao.core.registers.former_values import former_values_of, owner_of, value_of_day
from daibiao.lib.date_ranges import known_day
from daibiao.lib.date_text import format_day
from daibiao.office.importing.drafts.context import ImportContext
from daibiao.office.importing.drafts.draft import RowDraft
from daibiao.office.importing.layouts.tables.title_dates import day_of_state
from daibiao.office.importing.merge.baseline import in_chunks
from daibiao.office.importing.merge.questions import describe_field
from daibiao.office.importing.merge.state import MergeState
from daibiao.office.importing.models import Did
from daibiao.office.importing.plan.guesses import GuessKind, SettledBy, TableGuess, guess_key
from daibiao.office.importing.resolve.decisions import RowDecisions
from daibiao.office.importing.resolve.line import ExaminedLine
from daibiao.office.importing.resolve.page_state import PageState
from daibiao.office.importing.write.rows.new_records import find_undated, start_on
from daibiao.records.catalogue import BY_SLUG
from daibiao.records.households.models import Pairing

WAS_WRONG = "原来登记有误，以前的数字也随之更正"
MONTHS = range(1, 13)


def date_changes(
    piece: PageState,
    lines: Sequence[ExaminedLine],
    context: ImportContext,
    merge: MergeState,
    decisions: RowDecisions,
) -> None:
    """Give a day to the settled drafts that replace a dated value or add a standing record.

    The table's guess about that day is added to its verdict.
    """
    columns = _dated_columns(piece.slug)
    if not columns:
        return
    stated = _stated_day(piece, context)
    changes = [
        (draft, name)
        for line in lines
        for draft in line.drafts
        for name, old in [*draft.before.items()]
        if (type(draft.row), name) in columns and draft.target.pk and old not in (None, "")
        if not _change_in_past(draft, name, context, merge, stated)
    ]
    handovers = [found for line in lines if (found := _find_handover(line, merge.seen[Pairing]))]
    handovers = [found for found in handovers if not _link_in_past(*found, context.year, merge)]
    _keep_day_of_handover(lines)
    dropped = _find_dropped(lines, context.year, merge)
    records = [*(draft.target for draft, _ in changes), *(old for *_, old in handovers + dropped)]
    moves = _find_moves(lines) if piece.slug == "deputies" else []
    undated = find_undated(lines, merge.baseline, context.period.last)
    added = list(undated) if piece.adds_to_records else []
    if not (records or added or moves):
        return
    others = {"联系代表": handovers or dropped, "所在小组": moves}
    headings = [*(columns[type(d.row), name] for d, name in changes), *filter(others.get, others)]
    days = _days_to_choose(context, stated)
    guess = next((g for g in piece.verdict.guesses if g.kind is GuessKind.CHANGE_DAY), None)
    if guess is None:
        guess = _guess_day(piece, lines[0].line.row, _question(headings, added), days)
        # The same file, read in another way, corrects what it gave before.
        is_reread = (piece.file, piece.page.sheet) in merge.revised and any(
            origin.file == piece.file for origin in merge.lineage[piece.file, piece.page.sheet]
        )
        if is_reread and records and _is_of_year(records[0], context.year, merge):
            guess.answer = WAS_WRONG
        decisions.settle(guess, piece.file, piece.page.sheet, remember=False)
        piece.verdict.guesses.append(guess)
    if day := days.get(guess.answer):
        _date_drafts(changes, added, day)
    for line, draft, old in handovers:
        _hand_over(line, draft, old, day)
    for line, draft, old in dropped:
        _end_link(line, draft, old, day, context.period.first)
    for line, draft, role in moves:
        _move_to_group(line, draft, role, day)


def _guess_day(piece: PageState, row: int, question: str, days: dict[str, date]) -> TableGuess:
    return TableGuess(
        GuessKind.CHANGE_DAY,
        guess_key(GuessKind.CHANGE_DAY, piece.file, piece.page.sheet, piece.verdict.table),
        question,
        (*days, WAS_WRONG),
        f"A{row}",
        holds=False,
        answer=next(iter(days)),
        settled_by=SettledBy.DEFAULT,
    )


def _date_drafts(changes: list[tuple[RowDraft, str]], added: list[RowDraft], day: date) -> None:
    for draft, name in changes:
        own_day = known_day(vars(draft.row).get("completed_on"))
        draft.dated += ((name, own_day or day, getattr(draft.target, name)),)
    for draft in added:
        start_on(draft, day)


def _question(headings: list[str], added: list[RowDraft]) -> str:
    changed = [f"“{'”“'.join(dict.fromkeys(headings))}”与已登记的不同"] if headings else []
    undated = ["新增的记录没有写起始日期"] if added else []
    return f"{'，'.join([*changed, *undated])}，从哪一天起按这张表算？"


@cache
def _dated_columns(slug: str) -> dict[tuple[type[Model], str], str]:
    """Return the headings of a register's dated columns, by model and column."""
    register, headings = BY_SLUG[slug], {}
    for path in register.dated_columns:
        model, _, column = owner_of(register.model, path)
        headings[model, column] = register.column(path).heading
    return headings


def _stated_day(piece: PageState, context: ImportContext) -> date | None:
    """Return the day as of which the table speaks, if it is of the year; today at the latest."""
    above = piece.summariser.above if piece.summariser else []
    day = day_of_state(above, context.year, context.period.last)
    if day and day.year <= context.year and context.period.first <= day:
        return min(day, context.today)
    return None


def _days_to_choose(context: ImportContext, stated: date | None) -> dict[str, date]:
    """Return the table's own day, the period's first, its months and today, by their wording."""
    first, last = context.period.first, min(context.period.last, context.today)
    later = (*(date(context.year, month, 1) for month in MONTHS), context.today)
    days = [first, *(day for day in later if first < day <= last)]
    if stated:
        days.insert(0, stated)
    return {f"情况有变化，从{format_day(day)}起": day for day in days}


def _is_of_year(record: Model, year: int, merge: MergeState) -> bool:
    notes = merge.baseline.notes(type(record))
    return notes.filter(row=record.pk, did=Did.ADDED, batch__year=year).exists()


def _later_years(record: Model, year: int, merge: MergeState) -> set[date]:
    """Return the first days of the later years whose imports have stated the record."""
    notes = merge.baseline.notes(type(record)).filter(row=record.pk, batch__year__gt=year)
    return {date(later, 1, 1) for later in notes.values_list("batch__year", flat=True)}


def _change_in_past(
    draft: RowDraft, name: str, context: ImportContext, merge: MergeState, stated: date | None
) -> bool:
    """If the column is known for a later time, confine the change to the table's; say if so."""
    record = draft.target
    first, last = stated or context.period.first, stated or context.period.last
    later = former_values_of(record).filter(column=name, until__gt=last)
    days = set(later.values_list("until", flat=True))
    days |= _later_years(record, context.year, merge)
    if not days:
        return False
    new, then = getattr(record, name), copy(record)
    setattr(record, name, draft.before[name])
    setattr(then, name, value_of_day(record, name, last))
    if getattr(then, name) == new:
        del draft.before[name]
        if not (draft.before or draft.other_changes):
            draft.did = Did.SAME
        return True
    kept = ((name, day, value_of_day(record, name, day)) for day in sorted(days))
    draft.dated += ((name, first, new), *kept)
    field = next(field for field in record._meta.concrete_fields if field.name == name)
    label = f"{format_day(first)}至{format_day(min(days))}前的{field.verbose_name}"
    draft.other_changes += ((label, describe_field(then, field), describe_field(draft.row, field)),)
    return True


def _find_handover(
    line: ExaminedLine, listed: set[int]
) -> tuple[ExaminedLine, RowDraft, Pairing] | None:
    """Return the draft that gives a stored household another deputy, and the link until now.

    The `listed` links stand on some line of the upload, and so go on.
    """
    links = [(draft, draft.row) for draft in line.drafts if isinstance(draft.row, Pairing)]
    for draft, row in links:
        is_other = draft.did is Did.ADDED or "deputy_id" in draft.before
        if is_other and row.household_id and not row.beside:
            running = Pairing.objects.filter(household=row.household_id, until=None, beside=False)
            for old in running:
                if old.pk not in listed or old == draft.known:
                    listed.add(old.pk)
                    return line, draft, old
    return None


def _hand_over(line: ExaminedLine, draft: RowDraft, old: Pairing, day: date | None) -> None:
    """End the old link on the day and begin the new one; without a day, correct the old one."""
    new = cast(Pairing, draft.row)
    if day is None:
        if draft.known is None:
            draft.known, draft.did, draft.before = old, Did.CHANGED, {"deputy_id": old.deputy_id}
            old.deputy = new.deputy
        return
    new.since = old.until = max(day, new.since or day, old.since or day)
    draft.known, draft.did, draft.before = None, Did.ADDED, {}
    ended = RowDraft(old, (old.pk,), draft.source, old, did=Did.CHANGED, before={"until": None})
    ended.other_changes = (("联系代表", str(old.deputy), str(new.deputy)),)
    line.drafts.append(ended)


def _find_moves(lines: Sequence[ExaminedLine]) -> list[tuple[ExaminedLine, RowDraft, GroupRole]]:
    """Return the drafts that put a stored deputy into a group, each with a role until now."""
    joining = {
        draft.row.person_id: (line, draft)
        for line in lines
        for draft in line.drafts
        if isinstance(draft.row, GroupRole) and draft.did is Did.ADDED and draft.row.person_id
    }
    running = GroupRole.objects.filter(person__in=joining, left=False, until=None)
    return [(*joining[role.person_id], role) for role in running]


def _move_to_group(line: ExaminedLine, draft: RowDraft, old: GroupRole, day: date | None) -> None:
    """End the old role on the day and begin the new one; without a day, the old one never held."""
    new = cast(GroupRole, draft.row)
    before = {"since": old.since, "until": None, "left": False}
    if day:
        old.leave(day)
        new.since = old.until
    else:
        old.left, new.since = True, old.since
    ended = RowDraft(old, (old.pk,), draft.source, old, did=Did.CHANGED, before=before)
    ended.other_changes = (("所在小组", str(old.group), str(new.group)),)
    line.drafts.append(ended)


def _find_dropped(
    lines: Sequence[ExaminedLine], year: int, merge: MergeState
) -> list[tuple[ExaminedLine, RowDraft, Pairing]]:
    """Return the running links that a table once gave, and that their household's line omits.

    A line without any deputy says nothing of them, and a link that was entered by hand or that a
    later year's table states stays. A changed reading withdraws its own links; see `find_missing`.
    """
    named = {
        draft.row.household_id: (line, draft)
        for line in lines
        for draft in line.drafts
        if isinstance(draft.row, Pairing) and draft.row.household_id
        if draft.source[:2] not in merge.revised
    }
    imported = merge.baseline.notes(Pairing)
    return [
        (*named[old.household_id], old)
        for keys in in_chunks(named)
        for old in Pairing.objects.filter(household__in=keys, until=None)
        if old.pk not in merge.seen[Pairing] and imported.filter(row=old.pk).exists()
        if not _later_years(old, year, merge)
    ]


def _end_link(
    line: ExaminedLine, draft: RowDraft, old: Pairing, day: date | None, first: date
) -> None:
    """End the link on the day. Without one it never held: it ends as it begins, else on `first`."""
    before = {"since": old.since, "until": None}
    if day is None:
        old.since = day = old.since or first
    old.until = max(day, old.since or day)
    ended = RowDraft(old, (old.pk,), draft.source, old, did=Did.CHANGED, before=before)
    ended.other_changes = (("联系代表", str(old.deputy), "不再联系"),)
    line.drafts.append(ended)


def _link_in_past(
    line: ExaminedLine, draft: RowDraft, present: Pairing, year: int, merge: MergeState
) -> bool:
    """If a later year has stated the present link, let the line's precede it; say if so."""
    days = _later_years(present, year, merge)
    if not days:
        return False
    earlier, before = cast(Pairing, draft.row), {"since": present.since}
    starts = filter(None, (min(days), present.since, earlier.since))
    earlier.until = present.since = max(starts)
    draft.known, draft.did, draft.before = None, Did.ADDED, {}
    line.drafts.append(
        RowDraft(present, (present.pk,), draft.source, present, did=Did.CHANGED, before=before)
    )
    return True


def _keep_day_of_handover(lines: Sequence[ExaminedLine]) -> None:
    """A table's 联系时间 is the household's: it does not date a link back over the one before."""
    for draft in (draft for line in lines for draft in line.drafts):
        link, since = draft.target, draft.before.get("since")
        if not (isinstance(link, Pairing) and since and link.since and link.since < since):
            continue
        if Pairing.objects.filter(household=link.household_id, until=since).exists():
            link.since = draft.before.pop("since")
            draft.did = Did.CHANGED if draft.before else Did.SAME

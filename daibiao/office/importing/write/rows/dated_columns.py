"""Apply imported changes to columns that keep a history, from one date chosen for the table."""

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
    page_state: PageState,
    lines: Sequence[ExaminedLine],
    context: ImportContext,
    merge: MergeState,
    decisions: RowDecisions,
) -> None:
    """Set the date from which a table's changes and its new deputies or households apply.

    It concerns values that keep a history, so earlier years' statistics stay. The question about
    that date is added to the table's result.
    """
    columns = _dated_columns(page_state.slug)
    if not columns:
        return
    stated = _stated_day(page_state, context)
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
    moves = _find_moves(lines) if page_state.slug == "deputies" else []
    undated = find_undated(lines, merge.baseline, context.period.last)
    added = list(undated) if page_state.adds_to_records else []
    if not (records or added or moves):
        return
    others = {"联系代表": handovers or dropped, "所在小组": moves}
    headings = [*(columns[type(d.row), name] for d, name in changes), *filter(others.get, others)]
    days = _days_to_choose(context, stated)
    guess = next((g for g in page_state.verdict.guesses if g.kind is GuessKind.CHANGE_DAY), None)
    if guess is None:
        guess = _guess_day(page_state, lines[0].line.row, _question(headings, added), days)
        # The same file, read in another way, corrects what it gave before.
        is_reread = (page_state.file, page_state.page.sheet) in merge.revised and any(
            origin.file == page_state.file
            for origin in merge.lineage[page_state.file, page_state.page.sheet]
        )
        if is_reread and records and _is_of_year(records[0], context.year, merge):
            guess.answer = WAS_WRONG
        decisions.settle(guess, page_state.file, page_state.page.sheet, remember=False)
        page_state.verdict.guesses.append(guess)
    if day := days.get(guess.answer):
        _date_drafts(changes, added, day)
    for line, draft, old in handovers:
        _hand_over(line, draft, old, day)
    for line, draft, old in dropped:
        _end_link(line, draft, old, day, context.period.first)
    for line, draft, role in moves:
        _move_to_group(line, draft, role, day)


def _guess_day(page_state: PageState, row: int, question: str, days: dict[str, date]) -> TableGuess:
    return TableGuess(
        GuessKind.CHANGE_DAY,
        guess_key(
            GuessKind.CHANGE_DAY, page_state.file, page_state.page.sheet, page_state.verdict.table
        ),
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
    """Return the headings of a register's columns that keep a history, by (model, column)."""
    register, headings = BY_SLUG[slug], {}
    for path in register.dated_columns:
        model, _, column = owner_of(register.model, path)
        headings[model, column] = register.column(path).heading
    return headings


def _stated_day(page_state: PageState, context: ImportContext) -> date | None:
    """Return the as-of date above a table, today at the latest; None if not in the year."""
    above = page_state.summariser.above if page_state.summariser else []
    day = day_of_state(above, context.year, context.period.last)
    if day and day.year <= context.year and context.period.first <= day:
        return min(day, context.today)
    return None


def _days_to_choose(context: ImportContext, stated: date | None) -> dict[str, date]:
    """Return, by label, the dates from which the user may let a table's changes apply."""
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
    """Return 1 January of each year after `year` whose imports list the record."""
    notes = merge.baseline.notes(type(record)).filter(row=record.pk, batch__year__gt=year)
    return {date(later, 1, 1) for later in notes.values_list("batch__year", flat=True)}


def _change_in_past(
    draft: RowDraft, name: str, context: ImportContext, merge: MergeState, stated: date | None
) -> bool:
    """If the column has a later value, limit the change to the table's period and return True."""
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
    """Return (row, draft, current link) if a row gives a household another contact deputy.

    None otherwise. The links with ids in `listed` appear in the upload, and so continue.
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
    """Pass a household to its new deputy on `day`; without a day, correct the old link's deputy."""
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
    """Return (row, draft, current membership) for each deputy who joins another group."""
    joining = {
        draft.row.person_id: (line, draft)
        for line in lines
        for draft in line.drafts
        if isinstance(draft.row, GroupRole) and draft.did is Did.ADDED and draft.row.person_id
    }
    running = GroupRole.objects.filter(person__in=joining, left=False, until=None)
    return [(*joining[role.person_id], role) for role in running]


def _move_to_group(line: ExaminedLine, draft: RowDraft, old: GroupRole, day: date | None) -> None:
    """Move a deputy to the new group on `day`; without a day, the old membership never applied."""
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
    """Return the imported, current deputy-household links that the household's row omits.

    Each comes as (row, draft, link). A row without any deputy drops none, and a link entered by
    hand or listed by a later year's table stays. A sheet read by a changed plan removes its own
    links; see `find_missing`.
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
    """End a deputy's link to a household on `day`.

    Without a day the link was a mistake: it ends on its own start date, or on `first` if it has
    none.
    """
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
    """If a later year lists the present link, date the row's link before it and return True."""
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
    """Revert a change that would start a deputy's household link before the last one ended.

    A table's 联系时间 is when the household was first linked, to any deputy.
    """
    for draft in (draft for line in lines for draft in line.drafts):
        link, since = draft.target, draft.before.get("since")
        if not (isinstance(link, Pairing) and since and link.since and link.since < since):
            continue
        if Pairing.objects.filter(household=link.household_id, until=since).exists():
            link.since = draft.before.pop("since")
            draft.did = Did.CHANGED if draft.before else Did.SAME

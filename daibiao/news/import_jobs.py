"""Preview, write and undo the news items of an upload together with its tables.

The job's answers name its items, and hold the user's replies about them. An item is read after the
tables are written, so that it finds its event there. This is the import's `Companion`.
"""

from collections.abc import Iterable, Iterator
from dataclasses import asdict
from typing import Any

from django.db.models import Q
from django.utils import timezone

from daibiao.core.registers.author import Author
from daibiao.core.registers.undoing import find_later_writes, is_taken_back, load_act, restore
from daibiao.lib.refusal import Refused
from daibiao.news.intake import ItemIntake, ItemOutcome
from daibiao.news.models import NewsItem
from daibiao.news.news_items import clear_items, move_to_year, waiting_items
from daibiao.office.entries.lookups import TownLookups
from daibiao.office.importing.jobs import lifecycle
from daibiao.office.importing.jobs.answers import NotAsked
from daibiao.office.importing.jobs.confirmation import general_answers
from daibiao.office.importing.models import ImportBatch, ImportJob
from daibiao.office.importing.resolve.decisions import all_rows_place
from daibiao.office.importing.write import job_files

NEWS = "news"  # the prefix of its answers, its file in the job's folder, and its key in a batch
NOT_PREVIEWED = "没有随表格核对，请单独核对。"
_INCLUDED = "随表写入"


def including(items: Iterable[NewsItem]) -> list[list[Any]]:
    """Return the answers with which a job starts that is to write these items."""
    return [[*all_rows_place(f"{NEWS}:{item.pk}"), _INCLUDED] for item in items]


def read_outcomes(job: ImportJob) -> list[ItemOutcome]:
    """Return what the job's last preview made of its items."""
    return [ItemOutcome(**stored) for stored in job_files.read_list(job.folder, NEWS)]


def replies_about(job: ImportJob, item: int) -> list[str]:
    prefix = f"{NEWS}:{item}:"
    return [reply for key, reply in general_answers(job).items() if key.startswith(prefix)]


def answer_item(*, job: ImportJob, item: int, reply: str, by: Author) -> None:
    """Store one of the item's choices, or its result; an empty reply takes all of them back.

    Raises NotAllowed, NotAsked, NotNow.
    """
    outcome = next((one for one in read_outcomes(job) if one.item == item), None)
    if outcome is None or reply not in {"", outcome.result, *outcome.choices}:
        raise NotAsked("这份信息稿刚才重新核对过，请再看一遍。")
    job.refresh_from_db()
    given = replies_about(job, item)
    changes = {len(given): reply} if reply else dict.fromkeys(range(len(given)), "")
    answers = [(*all_rows_place(f"{NEWS}:{item}:{at}"), text) for at, text in changes.items()]
    moves_records = any(text != outcome.result for text in ([reply] if reply else given))
    lifecycle.save_answers(job=job, answers=answers, by=by, outdates_preview=moves_records)
    if moves_records:
        lifecycle.refresh_preview(job=job, by=by)


def leave_out(*, job: ImportJob, item: int, by: Author) -> None:
    """Preview the job again without an item that was settled alone. Raises NotAllowed, NotNow."""
    lifecycle.save_answers(job=job, answers=[(*all_rows_place(f"{NEWS}:{item}"), "")], by=by)
    lifecycle.refresh_preview(job=job, by=by)


def confirm_results(*, job: ImportJob, by: Author) -> None:
    """Confirm every result that the page offers. Raises NotAllowed, NotNow."""
    for outcome in read_outcomes(job):
        if outcome.result:
            answer_item(job=job, item=outcome.item, reply=outcome.result, by=by)


def _intakes(job: ImportJob, by: Author) -> Iterator[ItemIntake]:
    """Yield the job's waiting items; record each before taking the next, which may be its twin."""
    keys = (key.split(":") for key in general_answers(job) if key.startswith(f"{NEWS}:"))
    if not (own := {int(parts[1]) for parts in keys}):
        return
    items = [*waiting_items(job.township).filter(pk__in=own, event=None, story=None)]
    known = TownLookups(job.township, job.year)
    of_other_years = [item for item in items if item.year != job.year]
    move_to_year(items=of_other_years, known=known, today=timezone.localdate(), by=by)
    for item in items:
        yield ItemIntake(item, known, replies_about(job, item.pk))


def preview_items(job: ImportJob) -> None:
    """Record the items in the preview's trial, and keep their outcomes for the page."""
    by, outcomes = Author.operator(), []
    for intake in _intakes(job, by):
        intake.record(by, with_photos=False)
        outcomes.append(asdict(intake.outcome))
    job_files.write_list(job.folder, NEWS, outcomes)


def write_items(job: ImportJob, batch: ImportBatch, by: Author) -> None:
    """Record the items that still read as the page showed them; the others wait."""
    shown = {one.item: (one.joins, one.kind) for one in read_outcomes(job)}
    outcomes = []
    for intake in _intakes(job, by):
        outcome = intake.outcome
        if not outcome.doubt and shown.get(outcome.item) != (outcome.joins, outcome.kind):
            intake.hold(NOT_PREVIEWED)
        intake.record(by)
        outcomes.append(outcome)
    if outcomes:
        batch.told[NEWS] = [[one.item, one.act] for one in outcomes if one.act]
        batch.told["files"] += [one.name for one in outcomes]


def undo_items(batch: ImportBatch, by: Author) -> None:
    """Take back what the batch's items wrote, and forget them, so that they can be dropped again.

    Raises Refused if something has been built on one, or NotAllowed.
    """
    for item, token in reversed(batch.told.get(NEWS, ())):
        act = load_act(token)
        if act is None or is_taken_back(act):
            continue
        later = [one for one in find_later_writes(act) if one.pk > batch.last_entry]
        if any(one.table != NewsItem._meta.label for one in later):
            raise Refused(f"第{batch.pk}批导入的信息稿后来已被修改，不能整批撤销。")
        clear_items(items=[*NewsItem.objects.filter(Q(pk=item) | Q(belongs_to=item))], by=by)
        restore(act, township=batch.township_id, by=by)

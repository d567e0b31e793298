"""Save, list, forget and share the reading plans and answers that later imports reuse."""

import secrets
from collections.abc import Iterable, Iterator
from dataclasses import asdict
from typing import NamedTuple

from django.db import transaction
from django.db.models import Max, Model

from daibiao.core.audit.actions import Note, note
from daibiao.core.places.models import County, Township
from daibiao.core.registers.author import Author
from daibiao.office.importing.models import CountyPlan, ImportBatch, SavedPlan
from daibiao.office.importing.plan.files import load_plans
from daibiao.office.importing.plan.model import SheetPlan
from daibiao.office.importing.resolve.word_meanings import MARK, meanings
from daibiao.office.parsing.formatting import labels_of
from daibiao.records.catalogue import BY_CODE


class SavedChoice(NamedTuple):
    """A saved reading plan or reply, as listed for the user; `key` is what `forget` takes."""

    key: str
    kind: str
    words: str


def newest_plans(**where: object) -> list[SavedPlan]:
    """Return the version in force of each saved plan that matches the filter, newest first."""
    live = SavedPlan.objects.filter(batch__undone_at=None, **where)
    newest = live.order_by().values("batch__township", "key").annotate(newest=Max("pk"))
    return list(live.filter(pk__in=newest.values("newest")).select_related("batch__township"))


def plans_for(township: Township) -> list[SheetPlan]:
    """Return the saved plans for reading sheets: the township's own, then its county's."""
    shared = CountyPlan.objects.filter(county=township.county_id).values_list("plan", flat=True)
    return load_plans([*(saved.plan for saved in newest_plans(batch__township=township)), *shared])


def save_plans(batch: ImportBatch, plans: Iterable[SheetPlan]) -> None:
    """Save the user's sheet plans for later imports; an unedited one cancels its old versions."""
    for plan in plans:
        plan.key = plan.key[:32] or secrets.token_hex(8)
        read = {BY_CODE[t.register].name for t in plan.tables if t.register and t.status == "read"}
        name = f"《{plan.file}》{plan.sheet}：{'、'.join(sorted(read)) or '不导入'}"
        SavedPlan.objects.create(
            batch=batch, key=plan.key, name=name[-255:], plan=asdict(plan) if plan.edited else {}
        )


def list_remembered(township: Township) -> Iterator[SavedChoice]:
    for saved in newest_plans(batch__township=township):
        if saved.plan:
            yield SavedChoice(f"plan:{saved.key}", "读法", saved.name)
    yield from _answers(township)


def _answers(township: Township) -> Iterator[SavedChoice]:
    batches = ImportBatch.objects.filter(township=township, undone_at=None)
    by_batch = dict(batches.values_list("pk", "answers"))
    for meaning in meanings(township):
        if any(meaning.mark in answers for answers in by_batch.values()):
            words = "{register}：{column}里的“{written}”是{means}".format(**meaning.in_words())
            yield SavedChoice(meaning.mark, "写法", words)
    if marks := {m for answers in by_batch.values() for m in answers if not m.startswith(MARK)}:
        yield SavedChoice("rows:", "个别行", f"对个别行和系统所猜内容的答复，共 {len(marks)} 条")


@transaction.atomic
def forget(*, township: Township, key: str, by: Author) -> None:
    """Forget one saved reading plan or reply; records stay unchanged. Raises NotAllowed."""
    by.must_write(township.pk)
    item = next((item for item in list_remembered(township) if item.key == key), None)
    if item is None:
        return
    kind, _, name = key.partition(":")
    if kind == "plan":
        SavedPlan.objects.filter(batch__township=township, key=name).delete()
    else:
        _forget_answers(township, key if kind == MARK else "")
    _log("forget", SavedPlan, item.kind, by, township.pk)


def _forget_answers(township: Township, word: str) -> None:
    """Forget a word's meaning and the replies for single rows that repeat it.

    Without `word`, forget every remembered reply that is not a word's meaning.
    """
    ending = ":{3}:{2}".format(*word.split(":")) if word else ""
    for batch in ImportBatch.objects.filter(township=township).select_for_update():
        if not word or word in batch.answers:
            batch.answers = {
                mark: answer
                for mark, answer in batch.answers.items()
                if (mark != word if mark.startswith(MARK) else not mark.endswith(ending))
            }
            batch.save(update_fields=["answers"])


@transaction.atomic
def share_plan(*, county: County, saved: int, by: Author) -> None:
    """Share a town's import plan with its county, less row-specific parts. Raises NotAllowed."""
    by.must_write_county(county.pk)
    for source in SavedPlan.objects.filter(pk=saved, batch__township__county=county):
        for plan in load_plans([source.plan]):
            plan.edits, plan.digest = [], ""
            for table in plan.tables:
                table.constants, table.set_aside, table.fingerprint.rows = {}, {}, []
                table.constant_rows, table.overrides = {}, []
                for column in table.columns:  # other words name the town's people and villages
                    column.words = (
                        column.words if labels_of(table.register or "", column.use) else {}
                    )
            shared = {"name": source.name, "plan": asdict(plan)}
            CountyPlan.objects.update_or_create(county=county, key=source.key, defaults=shared)
            _log("learn", CountyPlan, source.name, by)


@transaction.atomic
def unshare_plan(*, county: County, shared: int, by: Author) -> None:
    """Stop sharing an import plan with the county's townships. Raises NotAllowed."""
    by.must_write_county(county.pk)
    for plan in CountyPlan.objects.filter(county=county, pk=shared):
        _log("forget", CountyPlan, plan.name, by)
        plan.delete()


def _log(verb: str, table: type[Model], name: str, by: Author, township: int | None = None) -> None:
    entry = Note(
        verb=verb, table=table._meta.label, row=None, township=township, change={"name": name}
    )
    note(actor=by.user, actor_name=by.name, notes=[entry])

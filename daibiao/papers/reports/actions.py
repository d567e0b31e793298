"""The user's actions on a stored report: save, fix, undo, rename. `creation.py` creates one.

Each reads and computes first. Only `write_draft` takes the write lock, and checks the version.
"""

from collections.abc import Collection
from dataclasses import asdict, dataclass

from django.db import transaction
from django.db.models import F
from django.utils import timezone

from daibiao.core.audit.reading import store_if_current
from daibiao.core.registers.author import Author
from daibiao.figures.codes import figure_of
from daibiao.lib.id_numbers import mask_id_numbers
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.checking.reading import read_paper
from daibiao.papers.reports.checking.text_context import load_context
from daibiao.papers.reports.drafts.charts import CHARTS_BY_SLUG, nonzero_bars, with_chart
from daibiao.papers.reports.drafts.chip_values import (
    number_of,
)
from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.drafts.draft import Chip, Draft, chip
from daibiao.papers.reports.drafts.fields import ValueLink
from daibiao.papers.reports.drafts.findings import DraftFinding
from daibiao.papers.reports.drafts.fixes import apply_fix
from daibiao.papers.reports.drafts.subject_tracking import reassign_recipes
from daibiao.papers.reports.drafts.table_totals import with_sums_after_typing
from daibiao.papers.reports.drafts.tree import load_document
from daibiao.papers.reports.editing.authorship import is_by_program
from daibiao.papers.reports.editing.paragraph_edits import (
    replanned,
    rewrite_generated,
    with_added_subjects,
)
from daibiao.papers.reports.editing.settling import dismiss, find_settled, settle
from daibiao.papers.reports.editing.storage import (
    UndoableAction,
    log_report_event,
    store_fields,
    write_draft,
    write_keeping_links,
)
from daibiao.papers.reports.export.letterhead import ReportLetterhead
from daibiao.papers.reports.facts.recent import recent_facts
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.following import refresh
from daibiao.papers.reports.links import Link, LinkAuthor, Operand
from daibiao.papers.reports.models import KeptFinding, Report
from daibiao.papers.reports.queries import draft_of_report, dress_of, load_report_context, period_of
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.uploads.renewing.proposed_edit import UNCHECKED
from daibiao.papers.reports.writing.outlines import BY_SLUG
from daibiao.papers.reports.writing.outlines.last_year_marks import with_edits_unmarked
from daibiao.papers.reports.writing.sentences.catalogue import subjects


class TargetGone(Refused):
    """The number, blank or finding that the user clicked is no longer in the text."""

    def __init__(self) -> None:
        super().__init__("这一处已经不在正文里了，没有改动。请看过现在的正文再按一次。")


class NoNumber(Refused):
    """The chosen statistic or chart has no value in the report's period."""


def save_text(
    *, report: Report, version: int, draft: Draft, by: Author, edited: Document | None = None
) -> Report:
    """Save a text that a person edited as the report's next version.

    `edited` is the document as the editor sent it, with its values' links to records. Raises
    DraftConflict if `version` is stale, NotAllowed or NoDraft.
    """
    before = draft_of_report(report)
    draft = reassign_recipes(with_edits_unmarked(draft, before), before)
    draft = with_sums_after_typing(draft, before)
    write_draft(report, version, draft, by, None, is_by_hand=True, edited=edited)
    return report


def mend(
    *, report: Report, version: int, identity: str, by: Author, stays: bool = False
) -> DraftFinding:
    """Apply a finding's one-click fix and return the finding. Raises TargetGone, DraftConflict.

    Text flagged as last year's is deleted with its sentence, or only unflagged if `stays`.
    """
    remark = next((r for r in review_of(report).remarks if r.identity == identity), None)
    after = (remark.unmarked if stays else remark.mended) if remark else None
    if remark is None or after is None:
        raise TargetGone
    write_keeping_links(report, version, after, by, f"改好“{remark.finding.quote[:20]}”")
    return remark


def mend_all(*, report: Report, version: int, identities: Collection[str], by: Author) -> int:
    """Apply the one-click fixes of several findings as one edit, and return how many.

    Of two that overlap, the earlier is left for another press. Raises TargetGone or DraftConflict.
    """
    review = review_of(report)
    draft, count, limit = review.draft, 0, len(review.draft.text)
    for remark in reversed(review.heeded):
        finding = remark.finding
        if remark.identity in identities and remark.mended and finding.end <= limit:
            draft, count, limit = apply_fix(draft, finding) or draft, count + 1, finding.start
    if not count:
        raise TargetGone
    write_keeping_links(report, version, draft, by, f"已改好{count}处字词")
    return count


@dataclass(frozen=True)
class VersionedSpan:
    """A range of characters in one version of a report's text."""

    version: int
    start: int
    end: int


def bind_place(*, report: Report, place: VersionedSpan, code: str, by: Author) -> Chip:
    """Make the live number (chip) at `place` show the statistic `code`; return the new chip."""
    report.must_be_written_by(by)
    draft, figure = draft_of_report(report), figure_of(code)
    counted = load_context(
        ReportFacts(ReportScope(report.place, period_of(report))), report.year, [code]
    )
    existing = draft.chip_at(place.start, place.end)
    if existing is None or figure is None or code not in counted.values:
        raise TargetGone
    number = number_of(code, existing.chip.per, counted)
    if number is None:
        raise NoNumber(f"“{figure.name}”在这段时间没有数，没有改动。")
    new = chip(code, number, existing.chip.per)
    end = place.end + len(UNCHECKED) * draft.text.startswith(UNCHECKED, place.end)
    changed = draft.changed(place.start, end, [new])
    pressed = UndoableAction(words=f"这里改用“{figure.name}”")
    links = _link_of_choice(report, changed, place.start, code)
    write_draft(report, place.version, changed, by, pressed, is_verified=True, links=links)
    return new


def _link_of_choice(report: Report, draft: Draft, start: int, code: str) -> list[ValueLink]:
    """Return a link from the number at `start` to the statistic `code`; [] in generated text."""
    places = read_paper(draft, recent_facts(ReportScope.of_report(report))).places.values()
    chosen = (one for one in places if start in range(*one.span_in(draft)))
    link = Link(LinkAuthor.CLERK, (Operand(code),))
    return [ValueLink(*one.span_in(draft), one.key, link) for one in chosen]


def unbind(*, report: Report, place: VersionedSpan, by: Author) -> None:
    """Turn the live value (chip) at `place` into plain text; flag a number 【待核】 (to check)."""
    draft = draft_of_report(report)
    placed = draft.chip_at(place.start, place.end)
    if placed is None:
        raise TargetGone
    shown = next(s for s in review_of(report).chips if s.placed == placed)
    is_name = placed.chip.cites_record and not placed.chip.is_quantity
    pieces = (placed.chip.text, shown.unit, "" if is_name else UNCHECKED)
    changed = draft.changed(placed.start, placed.end + len(shown.unit), pieces)
    write_draft(
        report,
        place.version,
        changed,
        by,
        UndoableAction(words=f"“{placed.chip.text}”不再取自台账"),
        is_by_hand=shown.is_prose,  # or a case would be signed that nobody has confirmed
    )


def take_in_statements(*, report: Report, codes: Collection[str], by: Author) -> None:
    """Update a generated report with the numbers and answers that the clerk just entered.

    Missing paragraphs for `codes` are added. In a text that a person or a model wrote, only the
    values that are linked to the records are refreshed.
    """
    if not is_by_program(report):
        refresh(report=report, version=report.version, by=by)
        return
    facts, old = recent_facts(ReportScope.of_report(report)), draft_of_report(report)
    # An answer that the text has already needs no paragraph, and brings back no deleted one.
    new = {c for c in codes if not c.startswith("year.") or facts.answer(c) not in old.text}
    keys = [key for key, subject in subjects().items() if subject.stated_codes(key) & new]
    keys = [key for key in keys if not subjects()[key].direction]  # the clerk ticks those
    draft = replanned(old, report.form, facts) if any(c.startswith("year.") for c in codes) else old
    if report.book:  # each paragraph of a paper on one record follows its story or its answers
        keys = BY_SLUG[report.form].subjects if report.form in BY_SLUG else []
    draft = with_added_subjects(rewrite_generated(draft, facts), report.form, keys, facts)
    if draft != old:
        write_draft(
            report,
            report.version,
            draft,
            by,
            UndoableAction(words="写入了补充的内容"),
            is_verified=True,
        )


def take_back(*, report: Report, version: int, by: Author) -> str:
    """Undo the last action if nothing was written since. Raises TargetGone or DraftConflict."""
    pressed = report.pressed
    if not pressed or pressed["version"] != version or report.moved:
        raise TargetGone
    before = load_document(pressed["before"])
    write_draft(
        report,
        version,
        before.draft,
        by,
        None,
        is_verified=True,
        holds_numbers=True,
        own=before.notes,
        edited=before,
    )
    return str(pressed["words"])


def keep_finding(*, report: Report, identity: str, reason: str, by: Author) -> KeptFinding:
    """Dismiss a finding. Raises TargetGone, or ValidationError without a reason."""
    report.must_be_written_by(by)
    review = review_of(report)
    remark = next((r for r in (*review.remarks, *review.errors) if r.identity == identity), None)
    if remark is None:
        raise TargetGone
    with transaction.atomic():
        return dismiss(report, remark, reason, by)


def settle_notes(*, report: Report, identities: Collection[str], by: Author) -> int:
    """Confirm edited or quoted sentences, or close comments; return how many.

    Raises TargetGone. `heed_finding` undoes this for an edit or a comment.
    """
    report.must_be_written_by(by)
    settled = store_if_current(
        lambda: find_settled(review_of(report), identities),
        lambda found: settle(report, found, by),
        report.township_id,
    )
    if not settled:
        raise TargetGone
    return settled


@transaction.atomic
def heed_finding(*, report: Report, identity: str, by: Author) -> None:
    """Restore a dismissed finding."""
    report.must_be_written_by(by)
    for dismissal in KeptFinding.objects.filter(report=report, identity=identity):
        dismissal.delete()
        log_report_event(report, "heed", by, {"quote": dismissal.quote})


def add_chart(*, report: Report, version: int, slug: str, after: int, by: Author) -> None:
    """Insert a chart at the end of a section. Raises NoNumber, TargetGone or DraftConflict."""
    chart, counted = CHARTS_BY_SLUG.get(slug), load_report_context(report)
    if chart is None:
        raise TargetGone
    if not nonzero_bars(chart, counted):
        raise NoNumber(f"“{chart.name}”在这段时间没有数，没有加图。")
    changed = with_chart(draft_of_report(report), chart, after, counted)
    write_draft(report, version, changed, by, UndoableAction(words=f"加了图“{chart.name}”"))


@transaction.atomic
def dress_report(*, report: Report, dress: ReportLetterhead, by: Author) -> None:
    """Save the report's letterhead and closing lines for exports, without changing its text.

    A signed edition keeps its letterhead, so a change bumps the version to allow signing again.
    """
    report.must_be_written_by(by)
    is_new = dress != dress_of(report)
    report.dress = asdict(dress)
    report.full_clean()
    own = Report.objects.filter(pk=report.pk)
    own.update(dress=report.dress)
    if is_new and own.filter(editions__version=F("version")).update(version=F("version") + 1):
        report.refresh_from_db(fields=["version"])
    log_report_event(report, "change", by, {"dress": report.dress})


def rename_report(*, report: Report, name: str, by: Author) -> None:
    """Rename the report; later changes of its title keep this name. Raises NotAllowed."""
    store_fields(report, by, "改名", name=mask_id_numbers(" ".join(name.split())))


@transaction.atomic
def set_report_deleted(*, report: Report, is_deleted: bool, by: Author) -> None:
    """Take a report off every list, or bring it back. Raises NotAllowed, Refused if signed."""
    report.must_be_written_by(by)
    if report.editions.exists():
        raise Refused(f"《{report.name}》定过稿，不能删除。")
    report.deleted_at = timezone.now() if is_deleted else None
    Report.with_deleted.filter(pk=report.pk).update(deleted_at=report.deleted_at)
    log_report_event(report, "change", by, {"did": "删除" if is_deleted else "恢复"})


def note_export(*, report: Report, ending: str, by: Author) -> None:
    """Log an export. Anyone who may read the report may export it."""
    log_report_event(
        report, "export", by, {"file": report.name + ending, "version": report.version}
    )

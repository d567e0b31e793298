"""The chairperson's optional review of a draft: comments on paragraphs, then approval or return."""

from django.db import transaction

from daibiao.core.people.models import Identity, Role
from daibiao.core.registers.author import Author, NotAllowed
from daibiao.lib.id_numbers import mask_id_numbers
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.drafts.margin_notes import (
    MarginNote,
    NoteKind,
    identity_of,
)
from daibiao.papers.reports.editing.storage import add_notes, remove_note, store_fields
from daibiao.papers.reports.models import ApprovalStep, Report
from daibiao.papers.reports.queries import document_of, kept_of

WHOLE_PAPER = 0  # a remark on all of it stands at the first paragraph


def open_remarks(report: Report) -> list[MarginNote]:
    """Return the remarks and Word comments that nobody has marked as dealt with."""
    comments = [note for note in document_of(report).notes if note.kind == NoteKind.COMMENT]
    settled = kept_of(report) if comments else {}
    return [note for note in comments if note.identity not in settled]


def may_approve(report: Report, by: Author) -> bool:
    return report.township_id is not None and by.decides(report.township_id)


def readers_of(report: Report) -> list[str]:
    """Return the names of the accounts that may approve the report."""
    own = Identity.objects.filter(township=report.township_id, role=Role.PRESIDIUM)
    return [str(one.user) for one in own.filter(user__is_active=True).select_related("user")]


def is_own_remark(note: MarginNote, by: Author) -> bool:
    return note.text.endswith(_signature(by))


def unsigned(note: MarginNote) -> str:
    """Return the remark without its writer's name."""
    words = note.text.rpartition("（")[0] if note.text.endswith("）") else ""
    return words or note.text


def _signature(by: Author) -> str:
    return f"（{by.name}）"


@transaction.atomic
def add_remark(*, report: Report, paragraph: int, words: str, by: Author) -> None:
    """Add a signed comment to a paragraph. Raises NotAllowed, DraftConflict."""
    text = mask_id_numbers(" ".join(words.split())) + _signature(by)
    identity = identity_of(text, str(paragraph), str(report.version))
    add_notes(report, [MarginNote(NoteKind.COMMENT, identity, paragraph, text)], by)
    has_decided = report.approval in {ApprovalStep.AGREED, ApprovalStep.RETURNED}
    if may_approve(report, by) and not (has_decided and report.approval_version == report.version):
        _take_step(report, ApprovalStep.REMARKED, by)


def withdraw_remark(*, report: Report, identity: str, by: Author) -> None:
    """Delete one's own open comment. Raises NotAllowed for any other, and DraftConflict."""
    if not any(one.identity == identity and is_own_remark(one, by) for one in open_remarks(report)):
        raise NotAllowed("只能删去自己写的、还没有处理的意见。")
    remove_note(report, identity, by)


def ask_for_approval(*, report: Report, by: Author) -> None:
    """Mark the report as waiting for the chairperson's review. Raises NotAllowed."""
    _take_step(report, ApprovalStep.ASKED, by)


@transaction.atomic
def decide_on(*, report: Report, version: int, step: ApprovalStep, words: str, by: Author) -> None:
    """Record the chairperson's approval or return of a report, with `words` as a comment.

    Raises NotAllowed, Refused.
    """
    if not may_approve(report, by):
        raise NotAllowed("只有主席团的账号可以同意或退回。")
    if step == ApprovalStep.AGREED and version != report.version:
        raise Refused("您打开以后正文又改过，还没有记下同意。请看过现在的正文再按。")
    if words:
        add_remark(report=report, paragraph=WHOLE_PAPER, words=words, by=by)
    if step == ApprovalStep.RETURNED and not open_remarks(report):
        raise Refused("请先写一句要改什么，再退回。")
    _take_step(report, step, by)


def describe_approval(report: Report) -> str:
    """Return the status of the chairperson's review as text; "" if none was begun."""
    if not report.approval:
        return ""
    if report.approval == ApprovalStep.ASKED:
        return "已送审，等待审阅"
    later = "，此后正文改过" if report.approval_version != report.version else ""
    return f"{report.approval_by}{ApprovalStep(report.approval).label}{later}"


def _take_step(report: Report, step: ApprovalStep, by: Author) -> None:
    did = f"审阅：{step.label}"
    store_fields(
        report, by, did, approval=step, approval_by=by.name, approval_version=report.version
    )

"""Sign off a report: freeze its text, statistics and remaining findings as an edition."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import date
from functools import partial
from typing import Any

from django.utils import timezone

from daibiao.core.audit.reading import store_if_current
from daibiao.core.files.actions import link_attachment
from daibiao.core.files.models import Attachment
from daibiao.core.files.rules import FileRejected
from daibiao.core.places.limits import limits_of
from daibiao.core.places.models import Township
from daibiao.core.places.queries import set_by
from daibiao.core.registers.author import Author
from daibiao.core.registers.number_sealing import take_numbers
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.checking.borrowing.source import PaperSource
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.drafts.note_findings import TO_READ
from daibiao.papers.reports.drafts.signed_text import as_stored, from_stored
from daibiao.papers.reports.editing.settling import Settled, find_settled, settle
from daibiao.papers.reports.editing.storage import DraftConflict, log_report_event
from daibiao.papers.reports.export.file_plan import CannotCarry
from daibiao.papers.reports.export.word_files import filled_file, store_word_file
from daibiao.papers.reports.facts.citations import Citation
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.filling.lists.following import find_list_drifts
from daibiao.papers.reports.models import Edition, Report
from daibiao.papers.reports.queries import document_of, kept_of, period_of
from daibiao.papers.reports.review.paper_review import PaperReview
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.signing.caveats import SigningCaveat, caveats_of
from daibiao.papers.reports.signing.editions import (
    SignOffBlockers,
    digest,
    dump_figures,
    freeze_figures,
    seal_of,
    sign_off_blockers,
    with_sentence_facts,
)
from daibiao.papers.reports.signing.learnt_wordings import learn_wordings
from daibiao.papers.reports.signing.signing_day import dated_on
from daibiao.papers.reports.signing.typed_numbers import TypedNumber, numbers_needing_source

SIGNERS_LIMIT = "report.signers"
MAX_NOTE_CHARS = 200


class NotReady(Refused):
    """The report still has blanks, errors, outdated values or unaccepted paragraphs."""

    def __init__(self, blockers: SignOffBlockers) -> None:
        reasons = [
            f"{blockers.open} 处还没有数或名称" if blockers.open else "",
            f"{blockers.changed} 处与台账不符，请先更正" if blockers.changed else "",
            f"{blockers.errors} 处错误还没有改" if blockers.errors else "",
            f"{blockers.proposals}段不足和任务还没有审定" if blockers.proposals else "",
        ]
        super().__init__(f"还不能定稿：{'；'.join(filter(None, reasons))}。")


class RecordsMoved(Refused):
    """The records have changed since the signer was shown the report."""

    def __init__(self, what: str) -> None:
        super().__init__(f"还不能定稿：打开这一页以后，{what}。请看过现在的内容再定稿。")


class AlreadySigned(Refused):
    """这份正文已经定稿，定稿以后没有改过。"""


class NeedsAnother(Refused):
    """The office requires a signer other than the last editor."""

    def __init__(self, editor: str) -> None:
        super().__init__(f"本单位规定定稿要两个人：{editor}最后改过正文，请另一个人看过再定稿。")


class NotAccepted(Refused):
    """The signer has not accepted a caveat."""

    def __init__(self, caveat: SigningCaveat) -> None:
        super().__init__(f"还不能定稿：{caveat.message}。请先处理，或者勾选后照此定稿。")


class NotConfirmed(Refused):
    """The signer has not confirmed an edited sentence or a quoted example."""

    def __init__(self, sentences: int, cases: int) -> None:
        reasons = [
            f"{sentences}处改过或新写的句子" if sentences else "",
            f"{cases}个事例" if cases else "",
        ]
        super().__init__(
            f"还不能定稿：{'、'.join(filter(None, reasons))}还没有核对。请核对后勾选。"
        )


class NoReason(Refused):
    """A typed number lacks its source, or a new edition its reason."""


@dataclass(frozen=True, kw_only=True)
class SignOff:
    """The signer's submission for `version` of a report.

    `sources` say where each typed number comes from, and `source` is the default for the rest.
    `why` is what a later edition corrects. `accepted` holds the identities of the caveats, edits
    and examples that the signer has read. `copies` are the papers for each deputy, group or home
    that are signed with it, by name, and `seen_copies` is the `digest_of_copies` that the signer
    was shown.
    """

    version: int
    source: str = ""
    sources: Sequence[str] = field(default=())
    why: str = ""
    accepted: Collection[str] = ()
    copies: Sequence[tuple[str, Draft]] = ()
    seen_copies: str = ""


@dataclass(frozen=True)
class _Checked:
    """A report that may be signed: its unsaved edition, and the `notes` to confirm."""

    review: PaperReview
    notes: Settled
    edition: Edition
    caveats: list[dict[str, str]]
    word_file: Attachment | None


def sign_off(*, report: Report, wish: SignOff, by: Author) -> Edition:
    """Freeze the report as its next edition.

    Raises NotAllowed, DraftConflict, AlreadySigned, NeedsAnother, RecordsMoved, NotReady,
    NotConfirmed, NotAccepted, NoReason.
    """
    report.must_be_written_by(by)
    check = partial(_check, report.pk, wish, by)
    return store_if_current(check, partial(_store, by=by), report.township_id)


def _check(key: int, wish: SignOff, by: Author) -> _Checked:
    report = Report.objects.select_related("township", "county").get(pk=key)
    before = _edition_before(report, wish.version)
    _require_second_signer(report, by)
    if drifts := find_list_drifts(report):
        raise RecordsMoved(str(drifts[0]))
    if wish.seen_copies != digest_of_copies(wish.copies):
        raise RecordsMoved("各份里有的内容随台账变了")
    review = review_of(report, ReportFacts(ReportScope.of_report(report)))
    if blockers := sign_off_blockers(review):
        raise NotReady(blockers)
    if before and not wish.why.strip():
        raise NoReason("这是改过的一版，请写一句改了什么、为什么改。")
    typed = _typed_sources(report, review, wish)
    notes = find_settled(review, _confirmed_notes(review, wish))
    edition = _build_edition(report, review, wish, by)
    edition.typed = [*_dump_typed(review, typed), *_stated_sources(report, review)]
    caveats = _accepted_caveats(report, review, wish, by)
    return _Checked(review, notes, edition, caveats, _signed_file(report, edition))


def digest_of_copies(copies: Sequence[tuple[str, Draft]]) -> str:
    """Return a digest of the copies' names and texts; "" for a paper that has none."""
    return digest(repr([(name, copy.text) for name, copy in copies])) if copies else ""


def _signed_file(report: Report, edition: Edition) -> Attachment | None:
    """Store the report's original Word or Excel file with the signed text; None if impossible."""
    with suppress(CannotCarry, FileRejected):
        signed = document_of(report).with_text(from_stored(edition.paragraphs))
        if content := filled_file(report, signed.draft):
            return store_word_file(content)
    return None


def _store(checked: _Checked, by: Author) -> Edition:
    edition = checked.edition
    locked = Report.objects.select_for_update(of=("self",)).select_related("township", "county")
    report = locked.get(pk=edition.report_id)
    before = _edition_before(report, edition.version)
    settle(report, checked.notes, by)
    edition.findings = [*_findings(report, checked.review), *checked.caveats]
    edition.findings += _authorship(checked.review, by)
    edition.dress = report.dress
    edition.number = before.number + 1 if before else 1
    take_numbers(edition)  # the seal covers the texts as they are stored
    edition.seal = seal_of(edition)
    # a report whose numbers were all typed has no figures
    edition.full_clean(exclude=() if edition.figures else ("figures",))
    edition.save()
    if checked.word_file:
        link_attachment(
            attachment=checked.word_file, row=edition, township=report.township_id, by=by
        )
    learn_wordings(report, checked.review.draft, by)
    log_report_event(report, "sign_off", by, {"edition": edition.number, "seal": edition.seal})
    return edition


def _edition_before(report: Report, version: int) -> Edition | None:
    """Return the latest edition. Raises DraftConflict, or AlreadySigned if it has this version."""
    if report.version != version:
        raise DraftConflict(report)
    before = report.editions.first()
    if before and before.version == version:
        raise AlreadySigned(AlreadySigned.__doc__)
    return before


def _confirmed_notes(review: PaperReview, request: SignOff) -> set[str]:
    """Return the identities of edits and examples. Raises NotConfirmed if one is not accepted."""
    edits = {remark.identity for remark in review.reworded}
    cases = {case.identity for case in review.unseen_cases}
    unconfirmed = edits.difference(request.accepted), cases.difference(request.accepted)
    if any(unconfirmed):
        raise NotConfirmed(*map(len, unconfirmed))
    return edits | cases


def _require_second_signer(report: Report, by: Author) -> None:
    if not may_sign(by.name, report.edited_by, _required_signers(report, timezone.localdate())):
        raise NeedsAnother(report.edited_by)


def may_sign(signer: str, last_editor: str, required_signers: int) -> bool:
    """Whether `signer` may sign; where two people are required, the last editor may not."""
    return required_signers <= 1 or signer != last_editor


def _required_signers(report: Report, today: date) -> int:
    """Return how many people a sign-off needs; a county uses the rule it set for its towns."""
    if isinstance(report.place, Township):
        return limits_of(report.place, today)[SIGNERS_LIMIT].number
    county_limit = set_by(report.place, today).get(SIGNERS_LIMIT)
    return county_limit.value if county_limit else 1


def _build_edition(report: Report, review: PaperReview, request: SignOff, by: Author) -> Edition:
    figures = freeze_figures(review.draft, report.place, period_of(report))
    dated = dated_on(timezone.localdate(), review.draft, report)
    return Edition(
        report=report,
        number=1,
        version=report.version,
        name=report.name,
        first=report.first,
        last=report.last,
        paragraphs=with_sentence_facts(as_stored(dated), review.checked),
        copies=[[name, as_stored(copy)] for name, copy in request.copies],
        figures=dump_figures(figures),
        why=request.why.strip()[:MAX_NOTE_CHARS],
        edited_by=report.edited_by,
        signed_by=by.name,
        signed_at=timezone.now(),
    )


def _findings(report: Report, review: PaperReview) -> list[dict[str, Any]]:
    """Return the remaining findings, dismissed ones with their reason."""
    dismissed = kept_of(report)
    settled = (r for r in review.noted if r.identity in dismissed and r.finding.code != TO_READ)
    return [
        {
            "message": remark.finding.message,
            "quote": remark.finding.quote,
            "reason": kept.reason if (kept := dismissed.get(remark.identity)) else "",
            "by": kept.kept_by if kept else "",
        }
        for remark in (*review.remarks, *settled)
    ]


def _authorship(review: PaperReview, by: Author) -> list[dict[str, str]]:
    """Return an entry for `findings` on how many sentences a model or person wrote or reviewed."""
    if not review.checked:
        return []
    models = "、".join(
        dict.fromkeys(sentence.model for sentence in review.checked if sentence.model)
    )
    drafted = sum(bool(sentence.model) for sentence in review.checked)
    parts = [f"{drafted}句由{models}起草"] if drafted else []
    if by_person := sum(sentence.is_by_person for sentence in review.checked):
        parts.append(f"{by_person}句由人写成或改过")
    if read_again := sum(sentence.has_second_reading for sentence in review.checked):
        parts.append(f"{read_again}句经大模型复核")
    return [{"message": "，".join(parts), "quote": "", "reason": "已对照依据通读", "by": by.name}]


def _accepted_caveats(
    report: Report, review: PaperReview, request: SignOff, by: Author
) -> list[dict[str, str]]:
    """Return the caveats in the shape of findings. Raises NotAccepted."""
    caveats = caveats_of(report, review)
    for caveat in caveats:
        if caveat.identity not in request.accepted:
            raise NotAccepted(caveat)
    return [
        {"message": caveat.message, "quote": "", "reason": "已知悉，照此定稿", "by": by.name}
        for caveat in caveats
    ]


def _typed_sources(report: Report, review: PaperReview, request: SignOff) -> dict[TypedNumber, str]:
    """Return the signer's stated source for each number that no register counts. Raises NoReason.

    The reason for dismissing the finding on a number's sentence serves as its source. For a number
    that a model wrote, only that reason does.
    """
    kept = {identity: row.reason for identity, row in kept_of(report).items()}
    remarks = dict(zip(review.checked, review.noted, strict=False))
    sources = {}
    for index, number in enumerate(numbers_needing_source(review, PaperSource.load(report.source))):
        own = request.sources[index].strip() if index < len(request.sources) else ""
        source = own or request.source.strip()
        if number.is_lent and not own:
            raise NoReason(
                f"“{number.place.text}”是借来的模板里原有的数，请改掉，或者单独写明它从哪里来。"
            )
        if sentence := number.sentence:
            reason = kept.get(remarks[sentence].identity, "")
            source = reason or (source if sentence.is_by_person else "")
        if source:
            sources[number] = source[:MAX_NOTE_CHARS]
        elif not sentence:
            raise NoReason(f"“{number.place.text}”没有取自台账，请写一句这个数从哪里来。")
    return sources


def _dump_typed(review: PaperReview, typed: Mapping[TypedNumber, str]) -> Iterator[dict[str, str]]:
    for number, source in typed.items():
        line = review.draft.paragraphs[number.place.paragraph].text
        said = f"模板里原有的数：{source}" if number.is_lent else source
        yield {"text": number.place.text, "line": line[:MAX_NOTE_CHARS], "source": said}


def _stated_sources(report: Report, review: PaperReview) -> Iterator[dict[str, str]]:
    """Yield an entry for `Edition.typed` for each hand-entered total, naming who entered it."""
    facts = ReportFacts(ReportScope.of_report(report))
    for placed in review.stated:
        line = review.draft.paragraphs[placed.paragraph].text
        if citation := Citation.parse(placed.chip.code):
            statements = [record.row for record in facts.cited_records(citation)]
        else:
            statements = [fact for code, fact in facts.stated.items() if code == placed.chip.code]
        for statement in statements:
            yield {
                "text": placed.chip.text,
                "line": line[:MAX_NOTE_CHARS],
                "source": f"{statement.stated_by}填报，没有台账记录",
            }

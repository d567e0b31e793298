"""Store villagers' submissions, and issue their slips (回执, a receipt with a secret number)."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from ipaddress import ip_address

from django.db import IntegrityError, transaction
from django.utils import timezone
from django.utils.crypto import salted_hmac

from daibiao.core.audit.actions import Note, note
from daibiao.core.consents.actions import grant_consent
from daibiao.core.consents.models import Consent, Part
from daibiao.core.files.actions import IncomingFile, link_attachment, store_file
from daibiao.core.files.models import Attachment
from daibiao.core.files.pictures import PHONE_SIDE
from daibiao.core.files.queries import files_of
from daibiao.core.files.rules import FileKind, FileRejected, kind_of
from daibiao.core.people.models import Person
from daibiao.core.places.models import Home, Village
from daibiao.core.registers.author import Author
from daibiao.core.registers.row_creation import record
from daibiao.lib.refusal import Refused
from daibiao.records.matters.models.opinion_choices import Channel
from daibiao.records.matters.models.opinions import Opinion
from daibiao.records.matters.notifications import notify_holder
from daibiao.records.submissions.models import Slip
from daibiao.records.submissions.queries import find_rate_limit_error
from daibiao.records.submissions.rules import (
    MAX_NAME_LENGTH,
    MAX_PHONE_LENGTH,
    MAX_TEXT_LENGTH,
    MAX_VOICE_BYTES,
    NAME_TOO_LONG,
    NOTHING_SAID,
    PHONE_TOO_LONG,
    TEXT_TOO_LONG,
    new_code,
)

SALT = "daibiao.slips.actions"  # stored digests and printed slips depend on it: never change it
FILES_ONLY_CONTENT = "（没有写字，请看照片、听录音）"
UNUSABLE_FILE = "不是照片或录音，或者这种格式打不开。请重新拍一张、录一段，也可以只写字"
ACCEPTED_FILE_KINDS = (FileKind.PICTURE, FileKind.VOICE)


class InvalidSubmission(Refused):
    """The submission is empty, or one of its fields is too long."""


class RateLimitReached(Refused):
    """The rate limit of the address or the town has been reached."""


@dataclass(frozen=True, kw_only=True)
class Submission:
    """The content of a submission; it needs `words` or at least one file.

    `deputy` is set when it came through that deputy's own QR code.
    """

    words: str
    speaker: str = ""
    phone: str = ""
    secret: bool = False
    may_show: bool = False
    village: Village | None = None
    deputy: Person | None = None
    files: tuple[IncomingFile, ...] = ()


@dataclass(frozen=True, kw_only=True)
class RequestInfo:
    """The request that carried a submission.

    `form` identifies the opened form and is empty for programs. `address` is the client's address,
    and `proof` the signature of a solved proof-of-work challenge.
    """

    at: datetime
    address: str = ""
    form: str = ""
    proof: str = ""


def anonymous_author(township: int) -> Author:
    """Return the anonymous author of a town's public submissions.

    This author is never asked about similar rows, which would reveal other people's opinions.
    """
    return Author(name="本人（扫码）", townships=frozenset({township}), confirmed=None)


def store_submission(*, home: Home, word: Submission, sending: RequestInfo) -> Slip:
    """Store a submission as an opinion with its files, atomically, and return its slip.

    For a message to a deputy, pass an unsaved `home` that only names the town. A repeat from the
    same form, or from the same address on the same day, returns the first slip.

    Raises InvalidSubmission, FileRejected or RateLimitReached.
    """
    _validate(word)
    slip = _build_slip(home, word, sending)
    if not Slip.objects.filter(mark=slip.mark).exists():
        _check_rate_limit(slip)
    files = [store_file(file, PHONE_SIDE) for file in word.files]
    try:
        return _store(slip, _build_opinion(home, word, sending), files, may_show=word.may_show)
    except IntegrityError:  # a concurrent request stored the same submission
        return Slip.objects.get(mark=slip.mark)


@transaction.atomic
def issue(*, opinion: Opinion, by: Author) -> Slip:
    """Return a slip with a new number for an opinion; any earlier number stops working.

    The audit log records the event but not the number. Raises NotAllowed.
    """
    by.must_write(opinion.township_id)
    mark = salted_hmac(f"{SALT}.issue", str(opinion.pk), algorithm="sha256").hexdigest()
    initial = {"township": opinion.township, "mark": mark}
    slip, _ = Slip.objects.update_or_create(
        opinion=opinion,
        defaults={"code": new_code()},
        create_defaults=initial | {"code": new_code()},
    )
    entry = Note(verb="slip", table=opinion._meta.label, row=opinion.pk, township=slip.township_id)
    note(actor=by.user, actor_name=by.name, notes=[entry])
    return slip


def _validate(submission: Submission) -> None:
    if not submission.words and not submission.files:
        raise InvalidSubmission(NOTHING_SAID)
    if len(submission.words) > MAX_TEXT_LENGTH:
        raise InvalidSubmission(
            TEXT_TOO_LONG % {"show_value": len(submission.words), "limit_value": MAX_TEXT_LENGTH}
        )
    if len(submission.phone) > MAX_PHONE_LENGTH:
        raise InvalidSubmission(PHONE_TOO_LONG)
    if len(submission.speaker) > MAX_NAME_LENGTH:
        raise InvalidSubmission(NAME_TOO_LONG)
    for file in submission.files:
        try:
            kind = kind_of(file.content)
        except FileRejected as error:  # its advice is for the office, which takes documents too
            raise FileRejected(UNUSABLE_FILE) from error
        if kind not in ACCEPTED_FILE_KINDS:
            raise FileRejected(UNUSABLE_FILE)
        if kind is FileKind.VOICE and len(file.content) > MAX_VOICE_BYTES:
            raise FileRejected("录音太长了，请录短一点，或者分几次说")


def _build_slip(home: Home, submission: Submission, sending: RequestInfo) -> Slip:
    """Return an unsaved slip. A proof of work that was used before does not count."""
    return Slip(
        township=home.township,
        code=new_code(),
        mark=_hash_submission(home, submission, sending),
        origin=_hash_origin(sending),
        proof="" if Slip.objects.filter(proof=sending.proof).exists() else sending.proof,
        with_files=bool(submission.files),
        sent_at=sending.at,
    )


def _check_rate_limit(slip: Slip) -> None:
    if message := find_rate_limit_error(slip):
        raise RateLimitReached(message)


@transaction.atomic
def _store(slip: Slip, opinion: Opinion, files: Sequence[Attachment], *, may_show: bool) -> Slip:
    by = anonymous_author(slip.township_id)
    existing = Slip.objects.select_related("opinion").filter(mark=slip.mark).first()
    if existing is None:
        slip.opinion = record(row=opinion, by=by)
        slip.save(force_insert=True)  # directly, to keep the secret number out of the log
        notify_holder(slip.opinion, by)
        if may_show and not opinion.secret:
            _record_consent(slip.opinion, by)
    stored = existing or slip
    attached = {file.digest for file in files_of(stored.opinion)} if files else set()
    for file in files:
        if file.digest not in attached:
            link_attachment(attachment=file, row=stored.opinion, township=stored.township_id, by=by)
    return stored


def _record_consent(opinion: Opinion, by: Author) -> None:
    """Record consent to publication, which takes effect once the office has read the text."""
    day = opinion.received_on or timezone.localdate()
    consent = Consent(township=opinion.township, part=Part.WORDS, given_on=day)
    grant_consent(consent=consent, row=opinion, by=by)


def _build_opinion(home: Home, submission: Submission, sending: RequestInfo) -> Opinion:
    return Opinion(
        township=home.township,
        received_on=timezone.localdate(sending.at),
        channel=Channel.SCAN,
        home=home if home.pk else None,
        deputy=submission.deputy,
        village=submission.village or home.village,
        content=submission.words or FILES_ONLY_CONTENT,
        speaker=submission.speaker,
        phone=submission.phone,
        secret=submission.secret,
    )


def _hash_submission(home: Home, submission: Submission, sending: RequestInfo) -> str:
    """Return the digest of sender, recipient and text that identifies a repeated submission."""
    sender = sending.form or f"{sending.address} {timezone.localdate(sending.at)}"
    recipient = f"deputy {submission.deputy.pk}" if submission.deputy else str(home.pk)
    parts = "\0".join((sender, recipient, submission.words, submission.phone))
    return salted_hmac(SALT, parts, algorithm="sha256").hexdigest()


def _hash_origin(sending: RequestInfo) -> str:
    """Return the digest of address and day by which submissions are rate-limited.

    It is empty for a loopback address, which is a proxy shared by everybody.
    """
    try:
        if ip_address(sending.address).is_loopback:
            return ""
    except ValueError:  # a socket has no address
        return ""
    parts = f"{sending.address} {timezone.localdate(sending.at)}"
    return salted_hmac(f"{SALT}.origin", parts, algorithm="sha256").hexdigest()

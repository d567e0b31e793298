"""Remove a speaker's personal data on request; the opinion stays and is counted."""

from django.db import transaction
from django.utils import timezone

from daibiao.core.consents.actions import withdraw_consent
from daibiao.core.files.actions import detach
from daibiao.core.files.queries import files_of
from daibiao.core.registers.actions import save
from daibiao.core.registers.author import Author
from daibiao.core.registers.masking import ANONYMOUS
from daibiao.core.registers.voiding import NeedsReason
from daibiao.lib.masks import mask_long_numbers
from daibiao.records.matters.models.opinions import Opinion
from daibiao.records.matters.models.secrecy import hide_speaker_in
from daibiao.text.prose.speaker_names import introduced_speakers


def anonymize_text(opinion: Opinion, text: str) -> str:
    """Return `text` with the speaker's name replaced and long numbers masked."""
    names = [name for name in (opinion.hidden_speaker, opinion.speaker) if name]
    for name in names or sorted(introduced_speakers(opinion.own_words)):
        text = text.replace(name, "本人")
    return mask_long_numbers(text)


@transaction.atomic
def anonymize_speaker(*, opinion: Opinion, reason: str, by: Author) -> None:
    """Remove the name, telephone number, attachments with their copies, and consent to publication.

    A secret opinion stays secret, because its words and village can still give its speaker away.

    Raises NeedsReason or NotAllowed.
    """
    by.must_write(opinion.township_id)
    if not reason.strip():
        raise NeedsReason(NeedsReason.__doc__)
    withdraw_consent(row=opinion, on=timezone.localdate(), by=by)
    own = files_of(opinion)
    digests = {file.digest for file in own}
    suggestions = filter(None, {*opinion.suggestions.all(), opinion.next_suggestion})
    raised = [file for suggestion in suggestions for file in files_of(suggestion)]
    copies = (file for file in raised if file.digest in digests and not file.shows_result)
    for file in (*own, *copies):
        detach(attachment=file, reason=reason, by=by)
    # The own words last, since they may be all that says who spoke.
    for field in ("outcome_line", "remark", "content", "hidden_content"):
        setattr(opinion, field, anonymize_text(opinion, getattr(opinion, field)))
    opinion.is_erased = True
    opinion.speaker = "" if opinion.secret else f"{ANONYMOUS}{opinion.pk}号"
    opinion.phone = opinion.hidden_speaker = opinion.hidden_phone = ""
    by = by.asked_already()
    save(row=opinion, township=opinion.township_id, by=by, verb="forget", why=reason.strip())


def hide_speakers_in_answers(*, by: Author) -> None:
    """Rewrite the stored answers that name a speaker known only from confidential words."""
    opinions = Opinion.objects.filter(secret=True, hidden_speaker="").exclude(hidden_content="")
    for opinion in opinions:
        if hide_speaker_in(opinion, opinion) or any(opinion.rewritten_parts()):
            save(row=opinion, township=opinion.township_id, by=by, why="隐去保密的反映人")

"""An opinion's speaker, reworks and merged opinions, for its page."""

from collections.abc import Sequence
from dataclasses import dataclass

from django.http import HttpRequest

from daibiao.core.registers.personal_data import PersonalData
from daibiao.core.registers.standing import Standing
from daibiao.office.entries.register_row import RegisterRow
from daibiao.office.entries.saved_opinions import withheld_texts
from daibiao.records.matters.feedback import STATES_WITH_RESULT
from daibiao.records.matters.merging import OPEN_STATES
from daibiao.records.matters.models import Opinion, OpinionRequest, Rework
from daibiao.records.matters.opinion_rounds import OpinionRound, result_files, rounds_of
from daibiao.records.matters.steps.opinions import state_of_opinion
from daibiao.records.submissions.models import Slip
from daibiao.web.desk.access import Desk
from daibiao.web.desk.rows.access import is_unmasked


@dataclass(frozen=True, kw_only=True)
class OpinionCard:
    """`speaker` is set only for a clerk who has just unmasked the row."""

    opinion: Opinion
    others: Sequence[Opinion]
    reworks: Sequence[Rework]
    rounds: Sequence[OpinionRound]  # empty if it was handled once
    requests: Sequence[OpinionRequest]
    may_merge: bool
    may_begin: bool
    may_see: bool
    has_slip: bool
    speaker: str
    withheld: Sequence[tuple[str, str]]  # the former texts of its records, by label

    @property
    def last(self) -> Rework | None:
        return self.reworks[-1] if self.reworks else None


@dataclass(frozen=True)
class FeedbackCall:
    """Whom to call with feedback; `phone` is a note if the user may not see the number."""

    opinion: Opinion
    who: str
    phone: str


def feedback_contact(desk: Desk, opinion: Opinion) -> FeedbackCall:
    """Return the speaker's contact details; only the clerk sees those of a secret opinion."""
    if not opinion.secret:
        return FeedbackCall(opinion, opinion.speaker, opinion.phone)
    if not desk.may_see(PersonalData.CONFIDENTIAL_SPEAKER):
        return FeedbackCall(
            opinion, opinion.speaker, "由人大干事打" if opinion.hidden_phone else ""
        )
    return FeedbackCall(opinion, opinion.hidden_speaker, opinion.hidden_phone)


def build_opinion_card(request: HttpRequest, desk: Desk, entry: RegisterRow) -> OpinionCard | None:
    """Return None unless the row is a confirmed opinion."""
    row = entry.row
    if not isinstance(row, Opinion) or row.standing != Standing.CONFIRMED:
        return None
    state, reworks = state_of_opinion(row), list(row.reworks.all())
    main = row.merged_into_id or row.pk
    may_see = may_see_secret(desk, row)
    who = "，".join(filter(None, (row.hidden_speaker, row.hidden_phone))) or "没有留姓名和电话"
    return OpinionCard(
        opinion=row,
        others=list(Opinion.objects.filter(merged_into=main).exclude(pk=row.pk)),
        reworks=reworks,
        rounds=rounds_of(row, result_files(row)) if reworks else (),
        requests=list(row.requests.select_related("unit")),
        may_merge=state in OPEN_STATES,
        may_begin=state in STATES_WITH_RESULT and (not reworks or bool(reworks[-1].resulted_on)),
        may_see=may_see,
        has_slip=Slip.objects.filter(opinion=row).exists(),
        speaker=who if may_see and is_unmasked(request, desk, entry) else "",
        withheld=withheld_texts(row) if may_see else (),
    )


def may_see_secret(desk: Desk, opinion: Opinion) -> bool:
    """Return whether the opinion is secret and the user may see its speaker."""
    return opinion.secret and desk.may_see(PersonalData.CONFIDENTIAL_SPEAKER)

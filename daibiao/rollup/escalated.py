"""What towns sent up to the county of residents' words: the county answers, the town hears it."""

from __future__ import annotations

from dataclasses import dataclass, replace

from django.db import transaction
from django.db.models import F, QuerySet
from django.utils import timezone

from daibiao.entries.actions import SentForm, load
from daibiao.entries.known import Known
from daibiao.entries.showing import texts_of
from daibiao.entries.stepping import take
from daibiao.entries.versions import seal
from daibiao.matters.kinds.opinion_words import Route
from daibiao.matters.models import Opinion
from daibiao.matters.steps import step_of
from daibiao.matters.steps.step import StepGone
from daibiao.messages.actions import tell
from daibiao.messages.models import Notice
from daibiao.places.models import County
from daibiao.registers.author import Author
from daibiao.registers.due import short
from daibiao.registers.standing import Standing
from daibiao.reminders.telling import writers

BOOK = "opinions"
LINK = "/registers/opinions/{opinion}/"
TOLD = "{county}答复了上报的群众意见“{words}”，请反馈反映人。"


@dataclass(frozen=True, kw_only=True)
class Reply:
    """`verb` is the step: close where it was done, explain where it cannot be; `on` as written."""

    verb: str
    on: str
    words: str


def escalated_to(county: County) -> QuerySet[Opinion]:
    """Those without a result first, the longest waiting on top."""
    sent = Opinion.objects.filter(
        township__county=county,
        standing=Standing.CONFIRMED,
        route=Route.COUNTY,
        merged_into=None,
    ).exclude(handed_over_on=None)
    linked = sent.select_related("township", "village")
    return linked.order_by(F("resulted_on").desc(nulls_first=True), "handed_over_on", "pk")


@transaction.atomic
def answer(*, opinion: Opinion, reply: Reply, by: Author) -> None:
    """By the county itself, in the town's own book. Raises NotAllowed, NotRight, StepGone."""
    town, county = opinion.township, opinion.township.county
    if county is None:
        raise StepGone(StepGone.__doc__)
    by.must_write_county(county.pk)
    write_answer(opinion=opinion, reply=reply, by=replace(by, townships=frozenset({town.pk})))
    words = TOLD.format(county=f"{county}人大", words=short(opinion.content))
    notice = Notice(township=town, words=words, link=LINK.format(opinion=opinion.pk))
    tell(users=writers(town), notice=notice)


def write_answer(*, opinion: Opinion, reply: Reply, by: Author) -> None:
    """The same step as if a unit of the town had the result. Raises NotRight, StepGone."""
    step = step_of(BOOK, reply.verb)
    if step is None:
        raise StepGone(StepGone.__doc__)
    town = opinion.township
    today = timezone.localdate()
    known = Known(town, today.year)
    held = load(BOOK, opinion.pk, known)
    texts = {"resulted_on": reply.on, "answer": reply.words}
    form = SentForm(slug=BOOK, texts=texts, today=today, seen=seal(texts_of(held, known)))
    take(entry=held, step=step, form=form, known=known, by=by)

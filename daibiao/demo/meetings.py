"""What was voted at a session, so that its own page has something to show."""

from __future__ import annotations

from datetime import datetime, time, timedelta

from django.utils import timezone

from daibiao.congress.kinds.agenda import Deciding, VoteWay
from daibiao.congress.models import AgendaItem, Session, SessionSitting, Sitting, Vote
from daibiao.demo.tale import DemoBuilder
from daibiao.registers.recording import record_all

START_TIME = time(8, 30)
SITTING_LENGTH = timedelta(hours=3)
TIME_PER_ITEM = timedelta(minutes=25)


def generate_votes(
    builder: DemoBuilder, session: Session, decisions: tuple[str, ...], given: int
) -> None:
    """Record `decisions` as adopted by show of hands, numbered from `given` + 1."""
    event, present = session.event, session.present or 0
    day = event.held_on or timezone.localdate()
    opened = datetime.combine(day, START_TIME, timezone.get_current_timezone())
    sitting = Sitting(
        event=event,
        begins_at=START_TIME,
        deputies=session.due,
        opened_at=opened,
        closed_at=opened + SITTING_LENGTH,
        signed_on=day,
    )
    plenary = SessionSitting(event=event, name="全体会议", begins_at=START_TIME)
    items = [
        AgendaItem(
            event=event,
            position=number,
            sitting=plenary,
            title=f"审议{decision.removeprefix('关于').removesuffix('的决议').removesuffix('的决定')}",
            deciding=Deciding.QUESTION,
            way=VoteWay.HANDS,
            decision=decision,
            number=f"〔{day.year}〕{given + number}号",
            published_on=day + timedelta(days=7),
        )
        for number, decision in enumerate(decisions, 1)
    ]
    votes = [
        Vote(
            item=item,
            key=f"told-{event.pk}-{item.position}",
            deputies=session.due or 0,
            present=present,
            yes=present - item.position,
            no=item.position - 1,
            abstain=1,
            voted_at=opened + TIME_PER_ITEM * item.position,
        )
        for item in items
    ]
    for rows in ([sitting], [plenary], items, votes):
        record_all(rows=rows, township=builder.town.pk, by=builder.by)

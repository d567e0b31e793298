"""Demo awards, and two deputies' objections to their dossiers."""

from __future__ import annotations

from daibiao.demo.days import demo_date
from daibiao.demo.tale import DemoBuilder
from daibiao.dossier.actions import answer, object_to
from daibiao.dossier.models import Objection, Outcome
from daibiao.events.models import Attendance, Presence
from daibiao.people.models import Award
from daibiao.registers.recording import record_all

AWARDS = (
    ("优秀人大代表", "县人大常委会", (1, 10)),
    ("优秀人大代表", "镇人大主席团", (1, 16)),
    ("致富带头人", "镇党委、政府", (7, 1)),
)


def generate_awards(builder: DemoBuilder, year: int) -> None:
    """Create the year's awards, rotating through the roster."""
    deputies = builder.deputies_on(demo_date(year, 1, 1))
    awards = [
        Award(
            township=builder.town,
            deputy=deputies[(year * len(AWARDS) + number) % len(deputies)],
            awarded_on=demo_date(year, *day),
            title=title,
            body=body,
        )
        for number, (title, body, day) in enumerate(AWARDS)
    ]
    record_all(rows=awards, township=builder.town.pk, by=builder.by)


def generate_objections(builder: DemoBuilder, year: int) -> None:
    """Two deputies say that they were at a session: one is answered, one still waits."""
    absent = Attendance.objects.filter(
        event__in=builder.sessions[year], presence__in=(Presence.ABSENT, Presence.PRIVATE)
    )
    rows = list(absent.select_related("event__session", "person").order_by("pk")[:2])
    for number, row in enumerate(rows):
        objection = Objection(
            township=builder.town,
            deputy=row.person,
            register="sessions",
            row=row.event.session.pk,
            about=f"{row.event.held_on} 人代会：{row.event.title}"[:300],
            said="那天上午我到了会场，下午才请假去医院的。",
            said_on=demo_date(year, 11, 3 + number),
        )
        object_to(objection=objection, by=builder.by)
        if not number:
            answer_text = (
                "查了签到表，当天没有您的签名；请假条是会后补的。维持原登记，说明已附在后面。"
            )
            answer(
                objection=objection,
                outcome=Outcome.KEPT,
                words=answer_text,
                on=demo_date(year, 11, 6),
                by=builder.by,
            )

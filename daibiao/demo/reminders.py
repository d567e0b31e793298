"""A demo digest, a reminder to a late unit, and a disabled message channel."""

from __future__ import annotations

from datetime import timedelta

from daibiao.demo.days import demo_date
from daibiao.messages.actions import save_channel
from daibiao.messages.models import Channel, Means
from daibiao.places.models import Township
from daibiao.registers.author import Author
from daibiao.reminders.actions import urge
from daibiao.reminders.models import Urging, Way
from daibiao.reminders.notifications import send_digest
from daibiao.reminders.queries import dues_on

REPLY = "suggestion.reply"
# Never resolves, so a test message fails and shows the reason.
UNREACHABLE_URL = "https://robot.example.invalid/send?key=demo"


def generate_reminders(town: Township, year: int, *, by: Author) -> None:
    today = demo_date(year, 11, 20)
    send_digest(town, today)
    late = [due for due in dues_on(town, today) if due.kind == REPLY and due.row]
    for due in late[-1:]:
        urging = Urging(
            township=town,
            register=due.register,
            row=due.row or 0,
            kind=due.kind,
            urged_on=today - timedelta(days=1),
            quiet_until=today + timedelta(days=6),
            way=Way.PHONE,
            words="下周二以前答复",
        )
        urge(urging=urging, by=by)
    channel = Channel(
        township=town, means=Means.WECOM, name="镇人大工作群", address=UNREACHABLE_URL
    )
    save_channel(channel=channel, by=by)

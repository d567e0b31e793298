"""What the office was told on the cut-off day, whom it urged, and a way out that is still off."""

from __future__ import annotations

from datetime import timedelta

from daibiao.demo.days import on
from daibiao.messages.actions import keep_channel
from daibiao.messages.models import Channel, Means
from daibiao.places.models import Township
from daibiao.registers.author import Author
from daibiao.reminders.actions import urge
from daibiao.reminders.models import Urging, Way
from daibiao.reminders.notifications import send_digest
from daibiao.reminders.queries import dues_on

REPLY = "suggestion.reply"
# an address of nobody: what is tried there is not sent, and says why
NOWHERE = "https://robot.example.invalid/send?key=demo"


def tell_reminders(town: Township, year: int, *, by: Author) -> None:
    today = on(year, 11, 20)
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
    channel = Channel(township=town, means=Means.WECOM, name="镇人大工作群", address=NOWHERE)
    keep_channel(channel=channel, by=by)

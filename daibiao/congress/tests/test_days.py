"""Which days law and place set around a session."""

from __future__ import annotations

from datetime import date

from daibiao.congress.session_deadlines import list_session_deadlines
from daibiao.events.models import Event
from daibiao.registers.due import Limit


def test_a_day_is_told_where_the_place_has_said_how_many() -> None:
    notice = {"session.notice_days": Limit(10, "省条例")}
    told, papers, money = list_session_deadlines(Event(held_on=date(2027, 1, 12)), notice)
    assert (told.on, told.why) == (date(2027, 1, 2), "提前10天（省条例）")
    assert papers.on is None
    assert "按本省规定填写" in papers.why
    assert money.on == date(2027, 2, 1)
    assert list_session_deadlines(Event(), notice) == []

"""A unit is told of each matter that is handed over, and of the answer to what it asked."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date

from daibiao.matters.kinds.handlings import Answer, Request, Wish
from daibiao.matters.models import Opinion, Round, Suggestion
from daibiao.matters.notifying import quote_title
from daibiao.messages.actions import tell
from daibiao.messages.models import Notice
from daibiao.people.models import HandlingUnit, Role, User
from daibiao.places.models import Township


def notify_units_of_suggestion(
    paper: Suggestion, units: Iterable[HandlingUnit], again: Round | None = None
) -> None:
    """Notify the units of a hand-over; `again` is the new round after a complaint."""
    label = f"第{paper.number}号代表建议" if paper.number else "代表建议"
    due, verb = (again.due_on, "重新交办") if again else (paper.due_on, "交办")
    until = f"，请于{_format_date(due)}前{'再次' if again else ''}答复代表" if due else ""
    _notify_units(
        paper.township, units, f"{verb}：{label}{quote_title(paper)}{until}。", _unit_link(paper)
    )


def notify_unit_of_opinion(opinion: Opinion) -> None:
    """Notify the opinion's unit, if it has one, of the hand-over."""
    if opinion.unit is not None:
        until = (
            f"，请于{_format_date(opinion.due_on)}前办结" if opinion.due_on else "，请登录查看办理"
        )
        _notify_units(
            opinion.township,
            [opinion.unit],
            f"交办：群众意见{quote_title(opinion)}{until}。",
            _unit_link(opinion),
        )


def notify_unit_of_decision(
    matter: Suggestion | Opinion, unit: HandlingUnit, request: Request
) -> None:
    """Notify the unit of the presidium's decision on its request, with any new deadline."""
    until = matter.due_on if request.wish == Wish.LONGER else None
    deadline = f"，请于{_format_date(until)}前办理完毕" if until else ""
    reason = f"，说明：{request.words.rstrip('。')}" if request.words else ""
    answer = f"主席团{request.get_answer_display()}{request.get_wish_display()}{deadline}{reason}。"
    answer += f"事项：{quote_title(matter)}。"
    is_returned = (request.wish, request.answer) == (Wish.RETURN, Answer.GRANTED)
    _notify_units(matter.township, [unit], answer, "/unit/" if is_returned else _unit_link(matter))


def _unit_link(matter: Suggestion | Opinion) -> str:
    slug = "suggestions" if isinstance(matter, Suggestion) else "opinions"
    return f"/unit/{slug}/{matter.pk}/"


def _notify_units(town: Township, units: Iterable[HandlingUnit], message: str, link: str) -> None:
    accounts = User.objects.filter(
        identities__role=Role.UNIT, identities__unit__in=list(units), is_active=True
    )
    notice = Notice(township=town, words=f"{town.name}人大{message}", link=link)
    tell(users=accounts.distinct().order_by("pk"), notice=notice)


def _format_date(day: date) -> str:
    return f"{day.year}年{day.month}月{day.day}日"

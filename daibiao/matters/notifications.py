"""Notify holders, units and deputies of a matter's progress. Imports never call this."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import contextmanager

from django.utils import timezone

from daibiao.lib.date_text import format_day, format_month_day
from daibiao.matters.anonymization import anonymize_text
from daibiao.matters.kinds.handlings import Answer, Request, Wish
from daibiao.matters.models import Dispute, Opinion, Round, Suggestion
from daibiao.matters.status import OFFICE, DeadlineContext, status_of
from daibiao.messages.actions import notify_users
from daibiao.messages.models import Notice
from daibiao.messages.recipients import accounts_of
from daibiao.people.models import HandlingUnit, Person, Role, User
from daibiao.places.models import Township
from daibiao.registers.author import Author
from daibiao.registers.due import shorten
from daibiao.registers.status import Holder, Party

LINKS = {
    (Party.UNIT, "opinions"): "/unit/opinions/{}/",
    (Party.UNIT, "suggestions"): "/unit/suggestions/{}/",
    (Party.DEPUTY, "opinions"): "/m/words/{}/",
    (Party.DEPUTY, "suggestions"): "/m/suggestions/{}/",
    (Party.COUNTY, "opinions"): "/county/matters/{}/",
}


def link_for(party: Party, register: str, row: int | None) -> str:
    """Return the page on which that party sees a record."""
    fallback = "/unit/" if party is Party.UNIT else f"/registers/{register}/{{}}/"
    return LINKS.get((party, register), fallback).format(row)


def quote_title(matter: Opinion | Suggestion) -> str:
    """Return the title in quotation marks, without the speaker's name or telephone."""
    if isinstance(matter, Suggestion):
        return f"《{shorten(matter.title)}》"
    return f"“{shorten(anonymize_text(matter, matter.content)).rstrip('。，；')}”"


def notify_holder(matter: Opinion | Suggestion, by: Author, *, also: Holder | None = None) -> None:
    """Message the present holder, or the office if the holder has no account; never the author."""
    matter = type(matter).objects.select_related("township").get(pk=matter.pk)
    town = matter.township
    status = status_of(matter, DeadlineContext.load(town, timezone.localdate()))
    if status.holder is None or status.due is None:
        return
    due = status.due
    until = due.marked(f"于{format_month_day(due.ends)}前") if due.ends else "尽快"
    title = f"{town.name}{matter._meta.verbose_name}{quote_title(matter)}"
    message = f"{title}：{status.state}。请{status.holder}{until}办理。"
    notified = {by.user}
    for holder in filter(
        None, (status.holder if accounts_of(status.holder, town) else OFFICE, also)
    ):
        users = [user for user in accounts_of(holder, town) if user.pk not in notified]
        notified.update(user.pk for user in users)
        link = link_for(holder.party, due.register, due.row)
        notify_users(users=users, notice=Notice(township=town, words=message, link=link))


@contextmanager
def notifying_new_holder(row: object, by: Author) -> Iterator[None]:
    """Notify the holder if the enclosed edit gave the matter to somebody else."""
    if not isinstance(row, Opinion | Suggestion):
        yield
        return
    terms = DeadlineContext.load(row.township, timezone.localdate())
    before = status_of(row, terms).holder
    yield
    if status_of(type(row).objects.get(pk=row.pk), terms).holder != before:
        notify_holder(row, by)


def notify_of_result(matter: Opinion | Dispute) -> None:
    """Notify the deputies who received the opinion or mediated the dispute."""
    town = matter.township
    if isinstance(matter, Dispute):
        message = f"您参与的{matter.called}移交后，对方已反馈处理结果，详情请问人大办。"
        _notify_deputies(town, matter.deputies.all(), message)
        return
    latest = matter.latest_round()
    result = latest.get_result_display()
    for opinion in (matter, *(matter.merged() if latest is matter else ())):
        if opinion.deputy is not None:
            message = f"您接待的群众意见{quote_title(opinion)}有结果：{result}。"
            _notify_deputies(town, [opinion.deputy], message, f"/m/words/{opinion.pk}/")


def _notify_deputies(
    town: Township, deputies: Iterable[Person], message: str, link: str = ""
) -> None:
    accounts = User.objects.filter(
        identities__role=Role.DEPUTY,
        identities__township=town,
        identities__person__in=list(deputies),
        is_active=True,
    )
    notice = Notice(township=town, words=message, link=link)
    notify_users(users=accounts.distinct().order_by("pk"), notice=notice)


def notify_units_of_suggestion(
    paper: Suggestion, units: Iterable[HandlingUnit], again: Round | None = None
) -> None:
    """Notify the units of a hand-over; `again` is the new round after a complaint."""
    label = f"第{paper.number}号代表建议" if paper.number else "代表建议"
    due, verb = (again.due_on, "重新交办") if again else (paper.due_on, "交办")
    until = f"，请于{format_day(due)}前{'再次' if again else ''}答复代表" if due else ""
    _notify_units(
        paper.township, units, f"{verb}：{label}{quote_title(paper)}{until}。", _unit_link(paper)
    )


def notify_unit_of_opinion(opinion: Opinion) -> None:
    """Notify the opinion's unit, if it has one, of the hand-over."""
    if opinion.unit is not None:
        until = (
            f"，请于{format_day(opinion.due_on)}前办结" if opinion.due_on else "，请登录查看办理"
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
    deadline = f"，请于{format_day(until)}前办理完毕" if until else ""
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
    notify_users(users=accounts.distinct().order_by("pk"), notice=notice)

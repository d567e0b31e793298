"""Notify holders, units and deputies of a matter's progress. Imports never call this."""

from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager
from datetime import date
from typing import Any

from django.db.models import Q
from django.utils import timezone

from daibiao.core.notifications.actions import notify_users, reword
from daibiao.core.notifications.models import Notice
from daibiao.core.notifications.recipients import accounts_of, accounts_of_deputies
from daibiao.core.people.models import HandlingUnit, Person, Role, User
from daibiao.core.places.models import Township
from daibiao.core.registers.author import Author
from daibiao.core.registers.due import shorten
from daibiao.core.registers.status import Holder, Party, Status
from daibiao.lib.date_text import format_day, format_month_day
from daibiao.records.matters.anonymization import anonymize_text
from daibiao.records.matters.models import Dispute, Opinion, Round, Suggestion
from daibiao.records.matters.models.handlings import Answer, Request, Wish
from daibiao.records.matters.models.satisfaction import Satisfaction
from daibiao.records.matters.models.secrecy import NO_SUMMARY
from daibiao.records.matters.phone_relays import set_unreached
from daibiao.records.matters.status import (
    CALLING_DAYS,
    OFFICE,
    REJECTED_AGAIN,
    DeadlineContext,
    open_opinions,
    status_of,
)

LINKS = {
    (Party.UNIT, "opinions"): "/unit/opinions/{}/",
    (Party.UNIT, "suggestions"): "/unit/suggestions/{}/",
    (Party.DEPUTY, "opinions"): "/m/words/{}/",
    (Party.DEPUTY, "suggestions"): "/m/suggestions/{}/",
    (Party.COUNTY, "opinions"): "/county/matters/{}/",
}
WITHHELD_TITLE = "（内容保密）"
WITHHELD_MESSAGE = f"有一条群众意见{WITHHELD_TITLE}的消息，请打开查看。"


def link_for(party: Party, register: str, row: int | None) -> str:
    """Return the page on which that party sees a record."""
    fallback = "/unit/" if party is Party.UNIT else f"/registers/{register}/{{}}/"
    return LINKS.get((party, register), fallback).format(row)


def quote_title(matter: Opinion | Suggestion) -> str:
    """Return the title in quotation marks, without the speaker's name or telephone."""
    if isinstance(matter, Suggestion):
        return f"《{shorten(matter.title)}》"
    return f"“{shorten(anonymize_text(matter, matter.content)).rstrip('。，；')}”"


def withdraw_quotes(opinion: Opinion, before: Mapping[str, Any]) -> None:
    """Take a confidential opinion's former text out of stored messages; `before` has its values.

    A message that leads to the opinion, but quotes it in another form, loses all its words.
    """
    former = before.get("content", NO_SUMMARY)
    if not opinion.secret or former in {opinion.content, NO_SUMMARY}:
        return
    quote = quote_title(Opinion(**before))
    links = {link_for(party, "opinions", opinion.pk) for party in Party}
    stored = Notice.objects.filter(township=opinion.township_id)
    for notice in stored.filter(Q(link__in=links) | Q(words__contains=quote)):
        words = notice.words.replace(quote, WITHHELD_TITLE)
        is_safe = WITHHELD_TITLE in words or NO_SUMMARY in words
        reword(notice=notice, words=words if is_safe else WITHHELD_MESSAGE)


def withdraw_title(paper: Suggestion) -> None:
    """Take a suggestion's title, which repeats confidential words, out of stored messages."""
    quote = quote_title(paper)
    for notice in Notice.objects.filter(township=paper.township_id, words__contains=quote):
        reword(notice=notice, words=notice.words.replace(quote, WITHHELD_TITLE))


def notify_holder(
    matter: Opinion | Suggestion,
    by: Author,
    *,
    also: Holder | None = None,
    tracks_reach: bool = True,
    is_hand_over: bool = False,
) -> None:
    """Message the present holder, or the office if the holder has no account; never the author.

    Without `tracks_reach` it does not note on the opinion whether its handler needs a call.
    `is_hand_over` says that the day of the hand-over was just entered.
    """
    matter = type(matter).objects.select_related("township").get(pk=matter.pk)
    town = matter.township
    status = (
        _track_reach(matter, by, is_hand_over=is_hand_over)
        if tracks_reach
        else status_of(matter, DeadlineContext.load(town, timezone.localdate()))
    )
    if status.holder is None or status.due is None:
        return
    title = f"{town.name}{matter._meta.verbose_name}{quote_title(matter)}"
    message = f"{title}：{_describe_task(status)}"
    notified = {by.user}
    for holder in filter(
        None, (status.holder if accounts_of(status.holder, town) else OFFICE, also)
    ):
        users = [user for user in accounts_of(holder, town) if user.pk not in notified]
        notified.update(user.pk for user in users)
        link = link_for(holder.party, status.due.register, status.due.row)
        notify_users(users=users, notice=Notice(township=town, words=message, link=link))


def _describe_task(status: Status) -> str:
    if status.relay_to:
        return f"{status.relay_to}没有账号，收不到消息，请电话转告。"
    if status.left_by:
        return f"{status.state}。{status.why_with_office}，请人大办接办。"
    if status.state == REJECTED_AGAIN:
        return f"{status.state}。"
    until = f"于{format_month_day(status.deadline)}前" if status.has_set_deadline else "尽快"
    return f"{status.state}。请{status.holder}{until}办理。"


def _track_reach(matter: Opinion | Suggestion, by: Author, *, is_hand_over: bool) -> Status:
    """Note whether an opinion's new handler must be telephoned, and return the status."""
    terms = DeadlineContext.load(matter.township, timezone.localdate())
    status = status_of(matter, terms)
    if isinstance(matter, Suggestion):
        return status
    handler = status.relay_to or status.holder
    needs_call = handler and handler.key and not accounts_of(handler, matter.township)
    if is_hand_over and _was_handed_over_earlier(matter, terms.today):
        needs_call = False
    set_unreached(opinion=matter, since=terms.today if needs_call else None, by=by)
    return status_of(matter, terms)


def _was_handed_over_earlier(opinion: Opinion, today: date) -> bool:
    """Whether the hand-over is copied from paper, so that its handler has long had the opinion."""
    day = opinion.handed_over_on
    is_old = day is not None and (today - day).days > CALLING_DAYS
    return is_old and opinion.latest_round() is opinion


def is_just_rejected(before: Opinion | Suggestion, after: Opinion | Suggestion) -> bool:
    """Whether a step rated an opinion 不满意; reopening it has told its handler."""
    is_rejected = after.satisfaction == Satisfaction.DISSATISFIED
    return isinstance(after, Opinion) and is_rejected and before.satisfaction != after.satisfaction


@contextmanager
def notifying_new_holder(row: object, by: Author, *, tracks_reach: bool = True) -> Iterator[None]:
    """Notify the holder if the enclosed edit gave the matter to somebody else."""
    if not isinstance(row, Opinion | Suggestion):
        yield
        return
    terms = DeadlineContext.load(row.township, timezone.localdate())
    before = status_of(row, terms)
    yield
    stored = type(row).objects.get(pk=row.pk)
    after = status_of(stored, terms)
    is_moved = (after.relay_to or after.holder) != (before.relay_to or before.holder)
    if is_moved:
        notify_holder(row, by, tracks_reach=tracks_reach, is_hand_over=row.handed_over_on is None)
    if isinstance(row, Opinion) and row.unit_id != getattr(stored, "unit_id", None):
        notify_former_handler(row, Holder(Party.UNIT, key=row.unit_id))


@contextmanager
def relaying_for(user: User) -> Iterator[None]:
    """Give the office the opinions whose holder the enclosed change leaves without an account."""
    holders = {
        (identity.township, Holder(party, key=key))
        for identity in user.identities.select_related("township")
        for party, key in ((Party.UNIT, identity.unit_id), (Party.DEPUTY, identity.person_id))
        if key and identity.township and user.is_active
    }
    yield
    for town, holder in holders:
        if accounts_of(holder, town):
            continue
        terms = DeadlineContext.load(town, timezone.localdate())
        for opinion in open_opinions(Opinion.objects.filter(township=town)):
            if status_of(opinion, terms).is_with(holder.party, holder.key):
                # Whoever manages accounts may not write to the town's registers.
                notify_holder(opinion, Author.operator())


def notify_former_handler(opinion: Opinion, former: Holder) -> None:
    """Tell a unit, a deputy or the county that the opinion has gone to somebody else."""
    town = opinion.township
    if former.key or former.party is Party.COUNTY:
        message = f"{town.name}群众意见{quote_title(opinion)}已改交其他承办方，不用再办理。"
        notify_users(users=accounts_of(former, town), notice=Notice(township=town, words=message))


def notify_of_withdrawn_reply(matter: Opinion | Suggestion, unit: HandlingUnit) -> None:
    """Tell the office, and the deputy who may have read it, that a reply no longer holds."""
    slug = "opinions" if isinstance(matter, Opinion) else "suggestions"
    town, words = matter.township, f"{unit}撤回了对{quote_title(matter)}的答复，继续办理。"
    notice = Notice(township=town, words=words, link=link_for(OFFICE.party, slug, matter.pk))
    notify_users(users=accounts_of(OFFICE, town), notice=notice)
    if deputy := matter.addressee if isinstance(matter, Opinion) else matter.lead:
        _notify_deputies(town, [deputy], words, link_for(Party.DEPUTY, slug, matter.pk))


@contextmanager
def marking_correction(unit: HandlingUnit) -> Iterator[None]:
    """Say in the messages of the enclosed reply that it is a correction. Use a transaction."""
    stored = Notice.objects.filter(township=unit.township_id)
    last = stored.order_by("-pk").values_list("pk", flat=True).first() or 0
    yield
    for notice in stored.filter(pk__gt=last):
        reword(notice=notice, words=f"{unit}更正了答复。{notice.words}")


def notify_of_addition(opinion: Opinion) -> None:
    """Tell of an addition: the office, and the holder unless the opinion is confidential."""
    town = opinion.township
    status = status_of(opinion, DeadlineContext.load(town, timezone.localdate()))
    words = f"{town.name}群众意见{quote_title(opinion)}：反映人补充了情况，请查看。"
    if status.relay_to and not opinion.secret:
        words += f"{status.relay_to}没有账号，请电话转告。"
    notified: set[User] = set()
    for holder in filter(None, (OFFICE, None if opinion.secret else status.holder)):
        users = [user for user in accounts_of(holder, town) if user not in notified]
        notified.update(users)
        link = link_for(holder.party, "opinions", opinion.merged_into_id or opinion.pk)
        notify_users(users=users, notice=Notice(township=town, words=words, link=link))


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
        if opinion.addressee is not None:
            message = f"您接待的群众意见{quote_title(opinion)}有结果：{result}。"
            _notify_deputies(town, [opinion.addressee], message, f"/m/words/{opinion.pk}/")


def _notify_deputies(
    town: Township, deputies: Iterable[Person], message: str, link: str = ""
) -> None:
    notice = Notice(township=town, words=message, link=link)
    notify_users(users=accounts_of_deputies(person.pk for person in deputies), notice=notice)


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


def notify_unit_of_opinion(opinion: Opinion, by: Author, *, is_reassigned: bool = False) -> None:
    """Notify the opinion's unit of the hand-over, or the office if the unit has no account."""
    if _track_reach(opinion, by, is_hand_over=not is_reassigned).relay_to:
        notify_holder(opinion, by)
    elif opinion.unit is not None:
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

"""Notify holders, units and deputies of a matter's progress. Imports never call this."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

from django.utils import timezone

from daibiao.matters.forgetting import anonymize_text
from daibiao.matters.models import Opinion, Suggestion
from daibiao.matters.status import OFFICE, Terms, status_of
from daibiao.messages.actions import tell
from daibiao.messages.models import Notice
from daibiao.messages.recipients import accounts_of
from daibiao.registers.author import Author
from daibiao.registers.due import format_month_day, shorten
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
    status = status_of(matter, Terms.load(town, timezone.localdate()))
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
        tell(users=users, notice=Notice(township=town, words=message, link=link))


@contextmanager
def notifying_new_holder(row: object, by: Author) -> Iterator[None]:
    """Notify the holder if the enclosed edit gave the matter to somebody else."""
    if not isinstance(row, Opinion | Suggestion):
        yield
        return
    terms = Terms.load(row.township, timezone.localdate())
    before = status_of(row, terms).holder
    yield
    if status_of(type(row).objects.get(pk=row.pk), terms).holder != before:
        notify_holder(row, by)

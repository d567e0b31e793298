"""A deputy is told what became of a matter that they brought, or took part in."""

from __future__ import annotations

from collections.abc import Iterable

from daibiao.matters.models import Dispute, Opinion
from daibiao.matters.notifying import quote_title
from daibiao.messages.actions import tell
from daibiao.messages.models import Notice
from daibiao.people.models import Person, Role, User
from daibiao.places.models import Township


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
    tell(users=accounts.distinct().order_by("pk"), notice=notice)

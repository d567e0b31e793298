"""Two notices of the county: one that every town knows, one that some have still to read."""

from __future__ import annotations

from datetime import timedelta
from secrets import token_urlsafe

from django.utils import timezone

from daibiao.demo import words
from daibiao.people.actions import grant, open_account
from daibiao.people.models import Identity, Role
from daibiao.places.models import County, Township
from daibiao.registers.author import Author
from daibiao.rollup.circulars import confirm_read, record_offline_receipt, send_circular
from daibiao.rollup.models import Circular
from daibiao.rollup.queries import can_read_here, receipts_of

OFFICER = Author(name="高敏", townships=None)
OFFLINE_TOWNS = ("shimen", "ankou")
READ_PER_UNREAD = 3  # three in four connected towns have read the new notice
OLD_TITLE = "关于更换代表之家公示栏的通知"
OLD_TEXT = """各乡镇人大：

请在本月内核对各代表之家公示栏上的代表姓名和接待日，有变动的重新印制。代表的手机号码、住址不要上墙。

换好以后在“上墙展板”里记一笔。"""
NEW_TITLE = "关于核对统计数据的通知"
NEW_TEXT = """各乡镇人大：

县人大常委会下周汇总全年工作数字。请打开“统计数据”看一遍，重点核对培训场次、代表建议办结数和矛盾纠纷化解数。

没有联网的乡镇，请做一份“上报文件”送来。"""


def generate_notices(county: County) -> None:
    """Send both notices, leaving the newer one unread in the story town."""
    towns = list(Township.objects.filter(county=county))
    _add_clerk_accounts(towns)
    today = timezone.now()
    old = Circular(county=county, title=OLD_TITLE, words=OLD_TEXT)
    old.sent_at = today - timedelta(days=20)
    send_circular(circular=old, towns=towns, by=OFFICER)
    connected = can_read_here(county)
    for receipt in receipts_of(old).select_related("township", "circular"):
        if receipt.township_id in connected:
            confirm_read(receipt=receipt, by=_clerk(receipt.township))
        else:
            record_offline_receipt(receipt=receipt, heard="人大主席（电话）", by=OFFICER)
    new = Circular(county=county, title=NEW_TITLE, words=NEW_TEXT)
    new.due_on = (timezone.localtime() + timedelta(days=7)).date()
    send_circular(circular=new, towns=towns, by=OFFICER)
    for number, receipt in enumerate(receipts_of(new).filter(township__in=connected)):
        if number % (READ_PER_UNREAD + 1):
            confirm_read(receipt=receipt, by=_clerk(receipt.township))


def list_offline_towns(towns: list[Township]) -> list[Township]:
    return [town for town in towns if town.code in OFFLINE_TOWNS]


def _add_clerk_accounts(towns: list[Township]) -> None:
    """Give each connected town a clerk's account with a random, discarded password."""
    connected = can_read_here(towns[0].county) if towns[0].county else frozenset()
    offline = list_offline_towns(towns)
    for town in towns:
        if town.pk not in connected and town not in offline:
            name = _clerk(town).name
            user = open_account(login=town.code, password=token_urlsafe(), name=name, by=OFFICER)
            grant(identity=Identity(user=user, role=Role.CLERK, township=town), by=OFFICER)


def _clerk(town: Township) -> Author:
    name = "马晓芸" if town.code == words.MAIN_TOWN_CODE else f"{town.name}干事"
    return Author(name=name, townships=frozenset({town.pk}))

"""Demo exchanges between county and towns: rules, notices and signed submission files."""

from datetime import date, timedelta
from secrets import token_urlsafe

from django.utils import timezone

from daibiao.core.people.actions import grant, open_account
from daibiao.core.people.models import Identity, Role
from daibiao.core.places.models import County, FigureSource, Township
from daibiao.core.places.parameter_values import ParameterInput, set_parameter
from daibiao.core.places.place_edits import choose_figure_source
from daibiao.core.places.queries import period_of
from daibiao.core.registers.author import Author
from daibiao.county.actions import (
    SubmissionRequest,
    accept_key,
    create_submission,
    receive_submission,
    send_back,
)
from daibiao.county.circulars import confirm_read, record_offline_receipt, send_circular
from daibiao.county.models import Circular
from daibiao.county.queries import can_read_here, receipts_of
from daibiao.demo import vocabulary
from daibiao.demo.builder import DemoBuilder
from daibiao.demo.dates import demo_date, shifted_year
from daibiao.lib.periods import Period
from daibiao.papers.reports.drafts.parsing import UploadedReport, plain_document
from daibiao.papers.reports.export.templates import save_county_template
from daibiao.records.homes.actions import save_standard
from daibiao.records.homes.models import HomeStandard
from daibiao.records.homes.standard_items import read_items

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

HALF_A_YEAR = (6, 30)
CLERK = Author(name="马晓芸", townships=None)
REMARKS = "上半年的培训和三月报的对不上，少了两场，请核对。"

PAPER = "云川县人大常委会云人发〔2025〕3号（演示）"
NUMBERS = (("subsidy.per_day", 80, True), ("deputy.contact_households", 5, False))
OFFERED = """簿册：接待选民登记簿
簿册：代表活动登记簿
上墙：代表联系选民制度
上墙：代表接待日安排
其他：有专人管理"""
TEMPLATE = """XX镇人大主席团XXXX年上半年工作小结

半年来，镇人大主席团组织代表开展活动XX次，举办培训XX场次，收到群众意见XX条。

下半年，继续办好代表建议，督促还没有办结的事项。"""


# County notices.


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
    name = "马晓芸" if town.code == vocabulary.MAIN_TOWN_CODE else f"{town.name}干事"
    return Author(name=name, townships=frozenset({town.pk}))


# Submission files: two from the main town, one from each offline town.


def generate_submissions(builder: DemoBuilder, year: int) -> None:
    """Submit two packages. The county returns the first with a remark and keeps the second."""
    report_year = shifted_year(year)
    town, whole = builder.town, period_of(builder.town, report_year)
    if town.county is None:
        return
    half = date(report_year, *HALF_A_YEAR)
    if half >= whole.last:
        half = whole.first + (whole.last - whole.first) / 2
    for last in (half, whole.last):
        request = SubmissionRequest(
            year=report_year, period=Period(whole.first, last), with_rows=True
        )
        file = create_submission(township=town, wish=request, by=CLERK)
        taken = receive_submission(county=town.county, data=bytes(file.content), by=OFFICER)
        if not taken.trusted:
            sender = taken.sender
            accept_key(sender=sender, heard=sender.fingerprint, by=OFFICER)
            send_back(taken=taken, remarks=REMARKS, by=OFFICER)
    # Its accounts come later, so accepting its key has preselected files.
    choose_figure_source(township=town, source=FigureSource.HERE, by=OFFICER)


def generate_offline_submissions(county: County, year: int) -> None:
    """Towns without network have each sent one; the county has still to compare the last key."""
    report_year = shifted_year(year)
    away = list_offline_towns(list(Township.objects.filter(county=county)))
    for town in away:
        request = SubmissionRequest(
            year=report_year, period=period_of(town, report_year), with_rows=False
        )
        file = create_submission(
            township=town, wish=request, by=Author(name=f"{town.name}干事", townships=None)
        )
        sender = receive_submission(county=county, data=bytes(file.content), by=OFFICER).sender
        if town != away[-1]:
            accept_key(sender=sender, heard=sender.fingerprint, by=OFFICER)


def generate_county_rules(county: County, year: int) -> None:
    """Set the county's rules: a fixed and an overridable parameter, a standard and a template."""
    since = demo_date(year, 1, 1)
    for code, value, is_fixed in NUMBERS:
        wanted = ParameterInput(
            code=code, value=value, source=PAPER, since=since, is_fixed=is_fixed
        )
        set_parameter(place=county, wanted=wanted, by=OFFICER)
    standard = HomeStandard(county=county, name="村级联络站五有")
    save_standard(standard=standard, wanted=read_items(OFFERED), by=OFFICER)
    past = UploadedReport(plain_document(TEMPLATE))
    save_county_template(county=county, name="上半年工作小结（县里的样子）", past=past, by=OFFICER)

"""What the county has set: a number for all, one that towns may change, a standard, a template."""

from __future__ import annotations

from daibiao.demo.days import demo_date
from daibiao.homes.actions import save_standard
from daibiao.homes.items import read_items
from daibiao.homes.models import HomeStandard
from daibiao.places.local import ParameterInput, set_parameter
from daibiao.places.models import County
from daibiao.registers.author import Author
from daibiao.reports.templates import save_county_template
from daibiao.reports.uploads.reader import UploadedReport

OFFICER = Author(name="高敏", townships=None)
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


def generate_county_rules(county: County, year: int) -> None:
    since = demo_date(year, 1, 1)
    for code, value, is_fixed in NUMBERS:
        wanted = ParameterInput(
            code=code, value=value, source=PAPER, since=since, is_fixed=is_fixed
        )
        set_parameter(place=county, wanted=wanted, by=OFFICER)
    standard = HomeStandard(county=county, name="村级联络站五有")
    save_standard(standard=standard, wanted=read_items(OFFERED), by=OFFICER)
    past = UploadedReport(TEMPLATE)
    save_county_template(county=county, name="上半年工作小结（县里的样子）", past=past, by=OFFICER)

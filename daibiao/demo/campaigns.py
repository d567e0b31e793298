"""Demo campaigns, documents from higher bodies and the homes' budgets."""

from __future__ import annotations

from datetime import timedelta

from daibiao.activities.kinds.received_papers import Above
from daibiao.activities.models import Campaign, ReceivedPaper
from daibiao.demo.days import demo_date, shifted_year
from daibiao.demo.tale import DemoBuilder
from daibiao.money.models import BudgetLine
from daibiao.registers.recording import record_all

ACTION = "双联“人大代表在行动”活动"
HOMES = "“人大代表之家”创建活动"
RECTIFYING = "“三抓三促”行动"
CAMPAIGNS = (ACTION, HOMES, RECTIFYING)
PAPERS = (
    (1, "关于做好乡镇人大年度工作的意见", Above.COUNTY, "主席团成员", "主席团会议"),
    (3, f"关于深化{ACTION}的通知", Above.COUNTY, "全体代表", "代表小组学习会"),
    (6, "关于贯彻实施代表法的通知", Above.PROVINCE, "全体代表", "代表小组学习会"),
    (9, f"关于规范{HOMES}的指导意见", Above.CITY, "各代表之家", "联络员会议"),
    (11, "关于征集明年监督议题的通知", Above.COUNTY, "", ""),
)
BUDGET_PER_HOME = 3_000


def generate_campaigns(builder: DemoBuilder, year: int) -> None:
    """Create campaigns that start in `year` and run for several years."""
    rows = [
        Campaign(
            township=builder.town,
            name=name,
            began_on=demo_date(year, 2, 20),
            launched_by="县人大常委会",
            document=f"{builder.town.county}人大办发〔{shifted_year(year)}〕{number}号",
        )
        for number, name in enumerate(CAMPAIGNS, start=3)
    ]
    record_all(rows=rows, township=builder.town.pk, by=builder.by)


def generate_received_papers(builder: DemoBuilder, year: int) -> None:
    rows = []
    for month, title, above, receivers, way in PAPERS:
        day = demo_date(year, month, 8)
        rows.append(
            ReceivedPaper(
                township=builder.town,
                title=title,
                sender=f"{above.label[0]}人大常委会",
                above=above,
                received_on=day,
                passed_on=day + timedelta(days=6) if receivers else None,
                passed_to=receivers,
                way=way,
            )
        )
    record_all(rows=rows, township=builder.town.pk, by=builder.by)


def generate_budget(builder: DemoBuilder, year: int) -> None:
    """Create a budget line for each home that existed when the budget was approved."""
    day = demo_date(year, 1, 16)
    rows = [
        BudgetLine(
            township=builder.town,
            approved_on=day,
            home=home,
            purpose="代表之家活动经费",
            amount=BUDGET_PER_HOME,
            basis="镇人代会批准的年度预算",
        )
        for home in builder.built_homes(day)
    ]
    record_all(rows=rows, township=builder.town.pk, by=builder.by)

"""List each town's mappings of headings and sheets in a notice, then drop their tables.

They cannot become saved plans, because a plan needs the workbook.
"""

from collections import Counter, defaultdict
from typing import Any

from django.apps.registry import Apps
from django.core.exceptions import FieldDoesNotExist
from django.db import migrations

INTRODUCTION = (
    "升级以后，早先对过的下列列名和表不再自动沿用，已导入的记录不变。"
    "下次导入这些表时，请在列名下重新选一次，不导入的也请再选一次，系统会记住。"
)
# Each register's name and model when the tables were dropped.
REGISTERS = {
    "G01": ("代表名册", "people.Mandate"),
    "G02": ("选区登记", "places.District"),
    "G03": ("代表变动登记", "people.MandateChange"),
    "G04": ("代表之家登记", "places.Home"),
    "G05": ("设施配备", "homes.Equipment"),
    "G06": ("代表小组", "people.Group"),
    "G07": ("年度工作计划", "plans.PlanItem"),
    "G08": ("人代会", "congress.Session"),
    "G09": ("主席团会议记录", "congress.PresidiumMeeting"),
    "G10": ("出席请假", "events.Attendance"),
    "G11": ("议案登记", "matters.Bill"),
    "G12": ("代表建议办理台账", "matters.Suggestion"),
    "G13": ("群众意见登记簿", "matters.Opinion"),
    "G14": ("接待日安排", "homes.Reception"),
    "G15": ("代表活动登记簿", "activities.Activity"),
    "G16": ("学习培训登记簿", "activities.Training"),
    "G17": ("视察调研登记簿", "supervision.Inspection"),
    "G18": ("专项工作报告台账", "supervision.SpecialReport"),
    "G19": ("评议测评记录", "supervision.Appraisal"),
    "G20": ("述职登记", "congress.DeputyReport"),
    "G21": ("民生实事项目", "supervision.LivelihoodProject"),
    "G22": ("矛盾纠纷排查化解台账", "matters.Dispute"),
    "G23": ("联系选民登记簿", "households.Visit"),
    "G24": ("联系户登记", "households.Household"),
    "G25": ("年度帮扶计划", "households.AssistancePlan"),
    "G26": ("联系村规划", "plans.VillagePlan"),
    "G27": ("产业带头人", "households.IndustryLeader"),
    "G28": ("查摆问题整改台账", "supervision.Finding"),
    "G29": ("资料发放登记", "activities.Material"),
    "G30": ("制度上墙", "homes.WallBoard"),
    "G31": ("制度汇编", "homes.HouseRule"),
    "G32": ("活动经费台账", "money.FundEntry"),
    "G33": ("误工补贴发放表", "money.Subsidy"),
    "G34": ("党委保障", "congress.PartySupport"),
    "G35": ("重点项目监督", "supervision.SupervisedProject"),
    "G37": ("简报信息登记", "activities.Bulletin"),
    "G39": ("表彰奖励", "people.Award"),
    "G40": ("专项活动", "activities.Campaign"),
    "G41": ("上级来文传达登记", "activities.ReceivedPaper"),
    "G42": ("活动经费预算", "money.BudgetLine"),
    "G45": ("选举任职登记", "congress.Tenure"),
    "G46": ("询问约见登记", "congress.Inquiry"),
    "G47": ("财政预决算", "congress.FiscalLine"),
}
# The columns of an import that are no field of their register's model.
OTHER_COLUMNS = {
    "attended": "参加人数",
    "balance": "结余",
    "composition": "参加人员",
    "count": "人数",
    "deputy": "联系代表",
    "elected": "当选代表",
    "ground": "法律依据",
    "group": "所在小组",
    "leader": "组长",
    "member": "代表姓名",
    "member_level": "代表层级",
    "member_phone": "电话",
    "member_since": "入组时间",
    "member_until": "离组时间",
    "member_village": "所在村",
    "members": "组员",
    "other_deputies": "共同联系代表",
    "part": "组内职务",
    "reply": "答复内容",
    "since": "联系时间",
    "vacant": "缺额",
    "vice": "副组长",
}


def column_title(apps: Apps, label: str, path: str) -> str:
    """Return the title of a field such as event__held_on, or its name if it has none."""
    try:
        model = apps.get_model(label)
        *links, name = path.split("__")
        for link in links:
            model = model._meta.get_field(link).related_model
        return str(model._meta.get_field(name).verbose_name)
    except (AttributeError, FieldDoesNotExist, LookupError, ValueError):
        return OTHER_COLUMNS.get(path, path)


def describe_heading(apps: Apps, heading: Any) -> str:
    name, label = REGISTERS.get(heading.register, (heading.register, ""))
    use = f"是{column_title(apps, label, heading.field)}" if heading.field else "不导入"
    return f"{name}：“{heading.words}”{use}"


def describe_sheets(register: str, count: int) -> str:
    """Only a hash of a sheet's headings was stored, so sheets can only be counted."""
    if not register:
        return f"{count}种表不导入"
    name, _ = REGISTERS.get(register, (register, ""))
    return f"{count}种表读作{name}"


def list_mappings(apps: Any, _: object) -> None:
    lines = defaultdict(list)
    for heading in apps.get_model("exchange", "KnownHeading").objects.order_by("register", "pk"):
        lines[heading.township_id].append(describe_heading(apps, heading))
    sheets = apps.get_model("exchange", "KnownSheet").objects.values_list("township", "register")
    for (town, register), count in sorted(Counter(sheets).items()):
        lines[town].append(describe_sheets(register, count))

    identities = apps.get_model("people", "Identity").objects.filter(user__is_active=True)
    for town, mappings in lines.items():
        office = identities.filter(township=town, role__in=("clerk", "presidium"))
        readers = office or identities.filter(role="system")
        # With nobody to tell, the list is still stored.
        for user in {identity.user_id for identity in readers} or {None}:
            apps.get_model("notices", "Notice").objects.create(
                township_id=town,
                user_id=user,
                key="dropped-headings",
                words="\n".join([INTRODUCTION, *mappings]),
            )

    # A personal number in a heading is listed by its mask; its row is about to go.
    numbers = apps.get_model("registers", "SealedNumber").objects
    numbers.filter(table__in=("exchange.KnownHeading", "exchange.KnownSheet")).delete()


class Migration(migrations.Migration):
    dependencies = [
        ("exchange", "0015_reading_summary"),
        ("notices", "0004_recalls_and_gateway_calls"),
        ("people", "0017_collective_awards"),
        ("registers", "0006_seal_grouped_numbers"),
    ]

    operations = [
        migrations.RunPython(list_mappings, migrations.RunPython.noop),
        migrations.DeleteModel(name="KnownHeading"),
        migrations.DeleteModel(name="KnownSheet"),
    ]

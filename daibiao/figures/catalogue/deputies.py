"""Figures of the roster (G01 代表名册): mandates on the cut-off day, and their holders."""

from functools import partial

from django.db.models import Exists, OuterRef

from daibiao.core.people.models.mandates import (
    GRASSROOTS,
    REGISTER,
    EndReason,
    Level,
    Mandate,
    Party,
    Sex,
)
from daibiao.core.people.queries import in_office
from daibiao.figures.conditions import PeriodCondition, begun, exists, has, held, inside, not_ended
from daibiao.figures.cut_off import counted_until
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.measure import distinct
from daibiao.figures.needs import (
    Needs,
    Probe,
    classified,
    empty_means_none,
    filled,
    kept,
    no_row,
    some_row,
)
from daibiao.figures.source import register_source
from daibiao.figures.words import declare_words
from daibiao.lib.periods import Period

MANDATES = register_source(REGISTER, day="started_on", also=(("people.Person", "person__pk"),))
IN_OFFICE = begun("started_on") & not_ended("ended_on")
TOWNSHIP = has(level=Level.TOWNSHIP)
PARTY = held(Mandate, "person__party", [Party.CPC])


def _has_other_mandate(period: Period) -> Exists:
    """The same person holds one more mandate on the cut-off day."""
    others = Mandate.objects.filter(in_office(counted_until(period)), person=OuterRef("person"))
    return Exists(others.exclude(pk=OuterRef("pk")))


ANOTHER_SEAT: PeriodCondition = exists(_has_other_mandate)

persons = partial(
    Figure,
    source=MANDATES,
    unit="名",
    kind=Kind.STOCK,
    measure=distinct("person"),
)
seats = partial(
    Figure,
    source=MANDATES,
    unit="名",
    kind=Kind.STOCK,
)

ROSTER = kept(MANDATES) + empty_means_none("started_on", "ended_on")
HIGHER_LEVELS = ROSTER + some_row(MANDATES, "名册里只登记了本级代表", ~TOWNSHIP)
# Offices fill this column for those whom they are about to pay.
WAGES_KNOWN = no_row(
    "有{rows}名代表没有填“有无固定工资收入”",
    Probe(MANDATES, IN_OFFICE & TOWNSHIP & has(person__has_fixed_wage__isnull=True)),
)


def _marked_or_classified(field: str, heading: str, marked: str) -> Needs:
    """Some rosters only mark the women or the Party members: there a blank means neither."""
    blank = has(**{field: ""})
    return filled(MANDATES, field) + no_row(
        f"有{{rows}}名代表没有填“{heading}”",
        Probe(MANDATES, IN_OFFICE & blank),
        Probe(MANDATES, ~blank & ~has(**{field: marked})),
    )


SEX_KNOWN = _marked_or_classified("person__sex", "性别", Sex.FEMALE)
PARTY_KNOWN = _marked_or_classified("person__party", "政治面貌", Party.CPC)
BY_ELECTED = TOWNSHIP & has(by_election=True) & inside("started_on")
# For people whom another register names: without a roster, nobody is known to have left office.
STILL_SERVING = empty_means_none("deputies", "started_on", "ended_on")

FIGURES = (
    persons(
        code="deputies.persons",
        name="三级人大代表",
        where=IN_OFFICE,
        needs=ROSTER,
        counts="截至日在任的市、县、乡镇三级代表，一人兼任几级只算一人，同名不同村是两人",
        example="全镇46名人大代表走村入户。",
        words=declare_words(
            "代表 有/全镇/合计/累计 -推选",
            "代表 平均年龄",
            "@person__sex=male 男代表 ~代表 + 代表",
            also="划分 编入",
            label="各级人大代表",
            called="各级代表",
        ),
    ),
    seats(
        code="deputies.seats",
        name="代表席位",
        unit="个",
        where=IN_OFFICE,
        needs=ROSTER,
        counts="截至日在任的代表资格，一人兼任两级算两个",
        example="全镇共有三级代表席位50个。",
        words=declare_words("席位 + 代表 镇代表", also="划分 编入"),
    ),
    seats(
        code="deputies.township",
        name="镇人大代表",
        where=IN_OFFICE & TOWNSHIP,
        needs=ROSTER,
        counts="截至日在任的本级（乡镇）代表资格",
        example="镇人大代表42名。",
        words=declare_words(
            "镇代表 -推选 + 代表 辖 划分 编入",
            "@person__sex=female 女代表 ~镇代表 + 代表 划分 编入",
            "@person__sex=male 男代表 ~镇代表 + 代表 划分 编入",
            "有 <席位 + 划分 编入",
            "镇代表 划分 全镇 + 小组 参加 活动 代表 镇代表 县代表 市代表",
            label="本级人大代表",
            called="代表 镇代表 乡代表 乡镇代表 本级代表 代表总 代表总人",
        ),
    ),
    seats(
        code="deputies.county",
        name="县人大代表",
        where=IN_OFFICE & has(level=Level.COUNTY),
        needs=HIGHER_LEVELS,
        counts="截至日在任的县级代表资格",
        example="县人大代表6名。",
        words=declare_words("县代表 + 代表", also="划分 编入"),
    ),
    seats(
        code="deputies.city",
        name="市人大代表",
        where=IN_OFFICE & has(level=Level.CITY),
        needs=HIGHER_LEVELS,
        counts="截至日在任的市级代表资格",
        example="市人大代表2名。",
        words=declare_words("市代表 + 代表", also="划分 编入"),
    ),
    persons(
        code="deputies.dual",
        name="兼任两级以上代表的人",
        where=IN_OFFICE & ANOTHER_SEAT,
        needs=HIGHER_LEVELS,
        counts="截至日在任、同时有两级以上代表资格的人，一人算一次",
        example="其中兼任两级代表4名。",
        words=declare_words("兼职 + 代表 镇代表", also="划分 编入"),
    ),
    persons(
        code="deputies.women",
        name="女代表",
        where=IN_OFFICE & has(person__sex=Sex.FEMALE),
        needs=ROSTER + SEX_KNOWN,
        counts="截至日在任的女代表，各级合计，按人",
        example="其中女代表18名。",
        words=declare_words(
            "女代表 ~代表 + 代表",
            "女代表 有/全镇 + 代表",
            also="划分 编入",
            called="女代表 妇女 妇女代表 女性代表",
        ),
    ),
    persons(
        code="deputies.party_members",
        name="中共党员代表",
        where=IN_OFFICE & PARTY,
        needs=ROSTER + PARTY_KNOWN,
        counts="截至日在任的中共党员代表，各级合计，按人",
        example="中共党员代表23名。",
        words=declare_words(
            "党员代表 ~代表 + 代表", also="划分 编入", label="党员代表", called="党员 党员代表"
        ),
    ),
    seats(
        code="deputies.township_party_members",
        name="本级代表中党员",
        where=IN_OFFICE & TOWNSHIP & PARTY,
        needs=ROSTER + PARTY_KNOWN,
        counts="截至日在任的本级代表中的中共党员",
        example="组织镇代表中22名党员认真学习。",
        words=declare_words("党员代表 ~镇代表 + 代表", also="划分 编入"),
    ),
    persons(
        code="deputies.grassroots",
        name="基层一线代表",
        where=IN_OFFICE & held(Mandate, "person__category", GRASSROOTS),
        needs=ROSTER + classified(MANDATES, "person__category", IN_OFFICE),
        counts="截至日在任、类别为农民、工人或专业技术人员的代表，各级合计，按人",
        example="基层一线代表30名。",
        words=declare_words("基层代表 ~代表/镇代表 + 代表", also="划分 编入"),
    ),
    seats(
        code="deputies.no_fixed_wage",
        name="无固定工资收入代表",
        where=IN_OFFICE & TOWNSHIP & held(Mandate, "person__has_fixed_wage", [False]),
        needs=ROSTER + filled(MANDATES, "person__has_fixed_wage") + WAGES_KNOWN,
        counts="截至日在任的本级代表中没有固定工资收入的",
        example="无固定工资收入代表30名。",
        words=declare_words("无固定工资 + 代表 镇代表 就业", also="划分 编入"),
    ),
    seats(
        code="deputies.ended",
        name="本年终止资格的本级代表",
        kind=Kind.FLOW,
        where=TOWNSHIP & inside("ended_on") & ~has(end_reason=EndReason.TERM),
        needs=ROSTER,
        counts="期内终止的本级代表资格；换届时任期届满的不算",
        example="终止代表资格1名。",
        words=declare_words("终止 资格/代表/镇代表 + 代表 镇代表 资格", also="划分 编入"),
    ),
    seats(
        code="deputies.by_elected",
        name="补选本级代表",
        kind=Kind.FLOW,
        where=BY_ELECTED,
        needs=ROSTER + some_row(MANDATES, "这段时间没有登记补选", BY_ELECTED),
        counts="期内经补选开始任职的本级代表",
        example="补选镇人大代表1名。",
        words=declare_words("补选 ~代表/镇代表/资格 + 推选 代表 原选区", also="划分 编入"),
    ),
)

"""Figures of activity funds (G32 活动经费) and subsidies (G33 误工补贴), in yuan."""

from functools import partial

from django.db.models import DecimalField, Exists, F, Min, OuterRef, Sum
from django.db.models.functions import Coalesce

from daibiao.figures.conditions import exists, has, inside
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.measure import distinct, total, total_of
from daibiao.figures.needs import (
    Probe,
    filled,
    kept,
    no_row,
    or_unknown,
    some_row,
    zero_confirms,
)
from daibiao.figures.source import register_source
from daibiao.figures.words import declare_words
from daibiao.lib.periods import Period
from daibiao.records.money.models import budgets, funds, subsidies

ENTRIES = register_source(funds.REGISTER)
BUDGET = register_source(budgets.REGISTER)
PAYMENTS = register_source(subsidies.REGISTER)
YUAN: DecimalField[object, object] = DecimalField(max_digits=14, decimal_places=2)

# a carry-over line holds its amount as income, and `opening` keeps it out of the income
OPENING = has(opening=True)
INCOME = has(opening=False, income__isnull=False)
EXPENSE = has(opening=False, expense__gt=0)
BALANCE = Coalesce(F("income"), 0, output_field=YUAN) - Coalesce(F("expense"), 0, output_field=YUAN)
PAID = Coalesce(F("amount"), F("days") * F("rate"), output_field=YUAN)
# A refund that was typed or imported has no `line`.
REFUND = has(amount__lt=0) | has(days__lt=0)

money = partial(
    Figure,
    source=ENTRIES,
    unit="元",
    kind=Kind.FLOW,
)
planned = partial(Figure, source=BUDGET, kind=Kind.FLOW)
paid = partial(Figure, source=PAYMENTS, kind=Kind.FLOW)

ENTRIES_COMPLETE = no_row(
    "有{rows}笔账没有填金额", Probe(ENTRIES, has(income=None) & has(expense=None))
)
AMOUNTS_KNOWN = kept(PAYMENTS) + no_row(
    "有{rows}笔补贴没有金额", Probe(PAYMENTS, has(amount=None) & (has(days=None) | has(rate=None)))
)


def _is_given_back(period: Period) -> Exists:
    """Refunds of the period cancel all that the deputy was paid in it for the same event."""
    rows = subsidies.Subsidy.objects.counted().filter(inside("paid_on")(period))
    own = rows.alias(event_key=Coalesce("event", 0)).filter(
        deputy=OuterRef("deputy"), event_key=Coalesce(OuterRef("event"), 0)
    )
    sums = own.order_by().values("deputy").annotate(balance=Sum(PAID), least=Min(PAID))
    return Exists(sums.filter(balance__lte=0, least__lt=0))


_USUAL_WORDS = "代表 镇代表 无固定工资 发放 人代会 会议"

FIGURES = (
    money(
        code="funds.opening",
        name="上年结转",
        kind=Kind.STOCK,
        where=OPENING,
        measure=total("income"),
        needs=filled(ENTRIES, "income") + some_row(ENTRIES, "经费台账里没有登记上年结转", OPENING),
        counts="期初结转的金额",
        example="上年结转2000元。",
        words=declare_words("结转 + 经费", also="代表之家 政府"),
    ),
    money(
        code="funds.appropriated",
        name="拨入活动经费",
        where=INCOME,
        measure=total("income"),
        needs=filled(ENTRIES, "income") + ENTRIES_COMPLETE,
        counts="期内拨入金额之和；上年结转不是拨入",
        example="拨入活动经费65000元。",
        words=declare_words("拨付/落实/安排 ~经费/经费预算", also="代表之家 政府"),
    ),
    money(
        code="funds.spent",
        name="支出活动经费",
        where=EXPENSE,
        measure=total("expense"),
        needs=zero_confirms(filled(ENTRIES, "expense")) + ENTRIES_COMPLETE,
        counts="期内支出金额之和；作废凭证不算",
        example="支出活动经费28230元。",
        words=declare_words(
            "支出/投入 ~经费/经费预算",
            "支出 某事",
            "某事 <支出",
            "某事 <经费 + 代表",
            also="代表之家 政府",
            called="经费支出 支出经费 花钱 花经费 活动经费支出",
        ),
    ),
    money(
        code="funds.balance",
        name="经费结余",
        kind=Kind.STOCK,
        measure=total_of(BALANCE),
        needs=or_unknown(filled(ENTRIES, "income", "expense") + ENTRIES_COMPLETE),
        counts="上年结转加拨入减支出，截至日",
        example="经费结余38770元。",
        words=declare_words("结余 ~经费", also="代表之家 政府"),
    ),
    money(
        code="funds.available",
        name="可用经费",
        where=OPENING | INCOME,
        measure=total("income"),
        needs=filled(ENTRIES, "income") + ENTRIES_COMPLETE,
        counts="上年结转加拨入",
        example="可用经费67000元。",
        words=declare_words("可用 + 经费", also="代表之家 政府"),
    ),
    money(
        code="funds.execution_rate",
        name="经费支出率",
        unit="%",
        kind=Kind.RATE,
        numerator="funds.spent",
        denominator="funds.available",
        counts="支出÷（上年结转加拨入）",
        example="经费支出率42.1%。",
        words=declare_words("支出率 ~经费", "占 可用 <支出", also="代表之家 政府"),
    ),
    money(
        code="funds.homes",
        name="落实活动经费的代表之家",
        unit="个",
        where=EXPENSE & has(home__isnull=False),
        measure=distinct("home"),
        needs=filled(ENTRIES, "expense", "home"),
        counts="期内有经费支出的代表之家",
        example="为5个代表之家落实活动经费。",
        words=declare_words(
            "代表之家 经费 落实/拨付", "代表之家 落实/拨付 <经费", also="代表之家 政府"
        ),
    ),
    money(
        code="funds.home_building",
        name="代表之家建设投入",
        where=EXPENSE & has(builds_home=True),
        measure=total("expense"),
        needs=filled(ENTRIES, "expense", "builds_home") + ENTRIES_COMPLETE,
        counts="期内支出中，标为建家投入的金额之和",
        example="投入代表之家建设资金12000元。",
    ),
    planned(
        code="funds.budget",
        name="活动经费预算",
        unit="元",
        measure=total("amount"),
        needs=kept(BUDGET),
        counts="期内批准的预算金额之和",
        example="安排活动经费预算60000元。",
        words=declare_words("经费预算 + 经费 活动 代表之家 落实", also="代表 镇代表 政府"),
    ),
    planned(
        code="funds.budget_homes",
        name="有经费预算的代表之家",
        unit="个",
        where=has(home__isnull=False),
        measure=distinct("home"),
        needs=filled(BUDGET, "home"),
        counts="期内批准的预算中单列了预算的代表之家",
        example="为8个代表之家单列活动经费预算。",
        words=declare_words("代表之家 经费预算 + 单列 活动 落实", also="代表 镇代表 政府"),
    ),
    paid(
        code="subsidies.payments",
        name="发放误工补贴",
        unit="人次",
        where=has(line__in=("", subsidies.PayLine.FIRST)) & ~REFUND & ~exists(_is_given_back),
        needs=zero_confirms(kept(PAYMENTS)),
        counts="期内发放的误工补贴笔数；退回的、期内已全部退回的、更正后补发差额的不算",
        example="发放误工补贴55人次。",
        words=declare_words("补贴", "领取/发放 ~补贴", also=_USUAL_WORDS),
    ),
    paid(
        code="subsidies.persons",
        name="领取误工补贴代表",
        unit="名",
        where=~exists(_is_given_back),
        measure=distinct("deputy"),
        needs=kept(PAYMENTS),
        counts="期内领取误工补贴的代表，按人；期内已全部退回的不算",
        example="33名代表领取误工补贴。",
        words=declare_words(
            "领取/发放 ~补贴", "[名/人] 代表/镇代表/无固定工资 补贴 + 领取", also=_USUAL_WORDS
        ),
    ),
    paid(
        code="subsidies.amount",
        name="误工补贴金额",
        unit="元",
        measure=total_of(PAID),
        needs=AMOUNTS_KNOWN,
        counts="期内误工天数乘补贴标准之和",
        example="发放误工补贴12150元。",
        words=declare_words(
            "补贴 + 参加 会议 活动 领取 落实",
            "补贴 无固定工资 + 落实 群众",
            "代表/发放/领取 ~补贴",
            "累计/合计/金额 ~补贴",
            also=_USUAL_WORDS,
        ),
    ),
)

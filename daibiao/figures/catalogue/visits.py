"""Figures of visits to voters (G23 联系选民); a row is one household, deputy and day."""

from functools import partial

from daibiao.figures.conditions import has
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.measure import distinct, distinct_persons
from daibiao.figures.needs import (
    always_filled,
    classified,
    empty_means_none,
)
from daibiao.figures.source import register_source
from daibiao.figures.words import declare_words
from daibiao.records.households.models.visits import REGISTER, Visit, VisitForm

CONTACTS = register_source(REGISTER)
AT_HOME = has(form=VisitForm.HOME)

visits = partial(
    Figure,
    source=CONTACTS,
    unit="户次",
    kind=Kind.FLOW,
)

_USUAL_WORDS = "代表 镇代表 群众 农户 行政村"

FIGURES = (
    visits(
        code="visits.household_visits",
        name="走访",
        where=AT_HOME,
        needs=classified(CONTACTS, "form"),
        counts="期内入户走访的户次，一条记录写几户的算几户；电话、座谈不算",
        example="走访群众130户次。",
        words=declare_words(
            "走访 + 联系户",
            "[户次/次] 走访 <联系 + 联系户",
            "[人次/人] 走访 群众",
            also=_USUAL_WORDS,
            label="走访群众",
            called="走访 走访群众 入户走访 入户",
        ),
    ),
    visits(
        code="visits.households",
        name="走访户",
        unit="户",
        where=AT_HOME,
        measure=distinct("township", "village", "head"),
        needs=classified(CONTACTS, "form") + empty_means_none("village"),
        counts="期内入户走访到的户（户主和村都相同的是一户），一户算一次",
        example="走访农户55户。",
        words=declare_words("走访 + 联系户", "覆盖/农户 <走访 + 联系户 -联系", also=_USUAL_WORDS),
    ),
    visits(
        code="visits.deputies",
        name="走访代表",
        unit="名",
        where=AT_HOME,
        measure=distinct_persons("deputy", Visit._meta.get_field("companions")),
        needs=classified(CONTACTS, "form")
        + always_filled(CONTACTS, "deputy")
        + empty_means_none("companions"),
        counts="期内入户走访过的代表，按人；几位一起去的都算",
        example="31名代表入户走访。",
        words=declare_words("代表/镇代表 走访 + 参加 -行政村 -全镇 联系户", also=_USUAL_WORDS),
    ),
    visits(
        code="visits.phone",
        name="电话联系",
        where=has(form=VisitForm.PHONE),
        needs=classified(CONTACTS, "form"),
        counts="期内电话联系的户次",
        example="电话联系12户次。",
        words=declare_words("电话联系 + 联系户 困难户", also=_USUAL_WORDS),
    ),
    visits(
        code="visits.forum",
        name="座谈联系",
        where=has(form=VisitForm.FORUM),
        needs=classified(CONTACTS, "form"),
        counts="期内座谈联系的户次",
        example="座谈联系13户次。",
        words=declare_words("座谈联系", "座谈 + 面商", also=_USUAL_WORDS),
    ),
)

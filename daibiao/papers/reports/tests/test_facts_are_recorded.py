"""Whatever the registers hold and however the clerk steers, every fact is in its record."""

import re
from contextlib import suppress
from datetime import date, timedelta
from decimal import Decimal
from typing import Any

import pytest
from django.db import transaction
from django.db.models import Manager
from hypothesis import given, settings
from hypothesis import strategies as st

from daibiao.core.people.models import Person
from daibiao.core.places.models import Township
from daibiao.figures.codes import require_figure
from daibiao.figures.count import count
from daibiao.lib.periods import Period
from daibiao.papers.reports.drafts.draft import Chip
from daibiao.papers.reports.drafts.recipe import ParagraphLength
from daibiao.papers.reports.editing.paragraph_edits import NothingToDo, ParagraphDecision, decide
from daibiao.papers.reports.facts import phrases
from daibiao.papers.reports.facts.citations import Citation
from daibiao.papers.reports.facts.details import value_at
from daibiao.papers.reports.facts.kinds import KINDS
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.following import refresh
from daibiao.papers.reports.models import RecordNote
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.tests.drafting import drafted
from daibiao.records.events.models import Event
from daibiao.records.households.models import Household
from daibiao.records.matters.models import Suggestion
from daibiao.records.supervision.models import Inspection
from tests.support.builders import OPERATOR

RESIDENT = "赵金锁"
DAMAGE = (
    (Event, {"standing": "void"}),
    (Event, {"place": ""}),
    (Event, {"title": f"看望{RESIDENT}"}),
    (Event, {"title": "视察：<b>水库</b>，并座谈"}),
    (Inspection, {"deputies": None, "opinions": 0, "kind": ""}),
    (Suggestion, {"result_class": "B"}),
    (Suggestion, {"lead_unit": None, "satisfaction": ""}),
    (Suggestion, {"standing": "void"}),
)
damages = st.lists(st.tuples(st.sampled_from(DAMAGE), st.integers(1, 4)), max_size=3)
steps = st.lists(
    st.tuples(st.sampled_from(["case", "wording", "longer", "shorter"]), st.integers(4, 24)),
    max_size=4,
)


def damage(changes: list[Any]) -> None:
    for (model, values), every in changes:
        keys = [*model.objects.order_by("pk").values_list("pk", flat=True)][::every]
        model.objects.filter(pk__in=keys).update(**values)


def assert_is_stored(words: str, row: Any, path: str, scope: ReportScope) -> None:
    """Compare with the stored column, without the code that worded it."""
    value = value_at(row, path)
    if words == "当月":
        assert value <= scope.period.last
    elif isinstance(value, date):
        assert words in f"{value.year}年{value.month}月{value.day}日"
        assert words.startswith((f"{value.year}年", f"{value.month}月"))
        assert value <= scope.period.last or "日" in words
    elif isinstance(value, int | Decimal):
        unit = 10_000 if "万" in words else 1
        assert abs(Decimal(words.rstrip("万元")) - Decimal(value) / unit) <= Decimal("0.005")
    elif isinstance(value, Manager):
        stored = str([*value.values()])
        assert all(item in stored for item in re.split("[、为和等]", words))
    else:
        label = getattr(row, f"get_{path}_display", lambda: value)()
        assert re.sub(r"^(\d+年)?\d+月|^已|^[《“]|[》”]$", "", words) in " ".join(
            label.splitlines()
        )


def assert_is_quoted(words: str, row: Any) -> None:
    """Each clause of a story stands in the record, its reply or its note."""
    notes = RecordNote.objects.filter(row=getattr(row, "row", row.pk)).values()
    letters = row.letters.values() if isinstance(row, Suggestion) else ()
    stored = str([vars(row), *notes, *letters])
    assert all(clause in stored for clause in re.split("[，。；]", words))


def assert_is_backed(chip: Chip, scope: ReportScope) -> None:
    citation = Citation.parse(chip.code)
    kind = KINDS[citation.kind]
    if citation.key is None:
        assert int(chip.text) == kind.rows(scope).count()
        return
    row = kind.rows(scope).get(pk=citation.key + scope.place.pk)
    # A plan item has a standing of its own; its event is only what fulfilled it.
    owner = row if hasattr(row, "standing") else getattr(row, "event", None)
    assert getattr(owner, "standing", "") != "void"
    if citation.kind == "solved_suggestion":
        assert "A" in {row.result_class, row.first_result_class}
        assert row.replied_on <= scope.period.last
    if kind.details[citation.detail].part:
        assert_is_quoted(chip.text, row)
    elif citation.kind not in {"last_session", "term", "budget"}:  # derived: see test_drafting.py
        assert_is_stored(chip.text, row, kind.details[citation.detail].path, scope)


@pytest.mark.django_db
@pytest.mark.usefixtures("story")
@settings(settings.get_profile("slow"))
@given(
    paper=st.tuples(
        st.sampled_from(["presidium", "briefing", "suggestions"]),
        st.integers(0, 2),
        st.integers(0, 300),
    ),
    before=damages,
    decisions=steps,
    after=damages,
)
def test_every_fact_is_in_the_records_it_cites(
    paper: Any, before: Any, decisions: Any, after: Any
) -> None:
    form, length, days = paper
    town, period = (
        Township.objects.get(code="qingshan"),
        Period(date(2025, 1, 1), date(2025, 12, 31) - timedelta(days)),
    )
    with transaction.atomic():
        Household.objects.filter(pk=Household.objects.earliest("pk").pk).update(head=RESIDENT)
        damage(before)
        report = drafted(town, form, period=period, length=ParagraphLength(length))
        for action, index in decisions:
            with suppress(NothingToDo):
                decide(
                    report=report,
                    version=report.version,
                    decision=ParagraphDecision(action, index),
                    by=OPERATOR,
                )
        if after:
            damage(after)
            refresh(report=report, version=report.version, by=OPERATOR)
        assert_all_is_backed(draft_of_report(report), ReportScope(town, period))
        transaction.set_rollback(True)


def assert_all_is_backed(draft: Any, scope: ReportScope) -> None:
    chips = {placed.chip for placed in draft.chips}
    numbers = [chip for chip in chips if chip.is_quantity and not chip.cites_record]
    counts = count(scope.towns, scope.period, [require_figure(chip.code) for chip in numbers])
    for chip in numbers:
        exact = Decimal(counts[chip.code].value) / (10_000 if chip.per else 1)
        assert abs(Decimal(chip.text) - exact) <= Decimal("0.005")
    for chip in chips:
        if chip.cites_record:
            assert_is_backed(chip, scope)
    unlinked = " ".join(
        x for p in draft.paragraphs if p.recipe for x in p.pieces if isinstance(x, str)
    )
    assert not re.search(r"\d", re.sub(r"202[56]年|截至\d+月(?:\d+日)?", "", unlinked))
    assert not [name for name in Person.objects.values_list("name", flat=True) if name in unlinked]
    assert RESIDENT not in draft.text


@pytest.mark.parametrize(
    ("phrase", "title", "expected"),
    [
        (phrases.inspection_topic, "组织代表视察农村饮水工程", "农村饮水工程"),
        (phrases.inspection_topic, "关于撂荒地整治情况的专题调研", "撂荒地整治"),
        (phrases.inspection_topic, "就业帮扶车间", "就业帮扶车间"),
        (phrases.inspection_topic, "代表之家建设", "代表之家建设"),
        (phrases.inspection_topic, "赴柳湾村视察大棚", ""),
        (phrases.inspection_topic, "集中视察", ""),
        (phrases.report_topic, "听取和审议镇政府关于安全生产工作情况的报告", "安全生产"),
        (phrases.request, "《关于清淤南沟灌渠的建议》", "清淤南沟灌渠"),
        (phrases.request, "路太窄，会车难", ""),
        (phrases.course, "《代表法》专题讲座（第二期）", "《代表法》"),
        (phrases.course, "人大代表培训班", ""),
        (phrases.activity, "开展义务植树活动（二）", "义务植树"),
        (phrases.inspection_topic, "看今年的民生实事干得咋样", ""),
        (phrases.agenda_topic, "听取和审议饮水安全工作报告", "饮水安全工作报告"),
        (phrases.agenda_topic, "审议并通过年度计划", "年度计划"),
        (phrases.agenda_topic, "研究和美乡村建设", "和美乡村建设"),
        (phrases.agenda_topic, "过一遍大会议程", ""),
        (phrases.course, "在官道小学学宪法", "宪法"),
        (phrases.course, "组织法", "组织法"),
        (phrases.session_numbers, "二届七次会议", (2, 7)),
        (phrases.session_numbers, "第五次", (0, 5)),
        (phrases.short, "无", ""),
    ],
)
def test_a_title_becomes_a_phrase(phrase: Any, title: str, expected: str) -> None:
    assert phrase(title) == expected

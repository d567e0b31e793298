"""Whatever `report` writes, `verify` accepts; and the town's total is not one deputy's.

The templates are drawn from the figures' own wordings, for each kind of subject and period.
"""

import argparse
import os
import re
from collections.abc import Iterator
from decimal import Decimal
from itertools import product
from random import Random

import pytest

from daibiao.core.people.models import Term
from daibiao.core.places.models import Township
from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.codes import base_of, figure_of, of_subject, require_figure, subject_of
from daibiao.lib.periods import Period
from daibiao.ops.scope_options import choose_scope
from daibiao.papers.reports.check_results import CheckedValue, ValueVerdict
from daibiao.papers.reports.drafts.parsing import plain_document
from daibiao.papers.reports.facts.contents import NUMBER, contents
from daibiao.papers.reports.facts.recent import recent_facts
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.filling.renewal import renew_for
from daibiao.papers.reports.filling.rescoping import state_total
from daibiao.papers.reports.filling.verification import verify_text
from daibiao.papers.reports.totals.term_totals import adds_up_by_year
from tests.support.builders import OPERATOR
from tests.support.example_town import load_example_town

pytestmark = [pytest.mark.django_db, pytest.mark.only_on("sqlite"), pytest.mark.today("2027-01-04")]
YEAR, BLANK = 2026, "XX"
YEAR_BEFORE = Period.year(2025)
SEED = os.environ.get("TEST_SEED", "1")
SENTENCES_IN_A_PAPER = 16
LEAST_FILLED = 90  # of the wordings with one blank
# By kind of subject: the head of a paper, and how its sentences may begin.
SUBJECTS = {
    "town": ("柳溪镇人大{period}工作报告", ("", "共", "全镇")),
    "deputy": ("{period}述职报告\n柳溪镇人大代表　马成栋", ("", "我", "本人共")),
    "group": ("第一代表小组{period}工作总结", ("", "共", "我们小组")),
    "home": ("东岭村代表之家{period}工作总结", ("", "共", "我们")),
}
# By kind of period: its words in the title, and at the head of a paragraph.
PERIODS = {
    "year": ("2026年", "一年来，"),
    "h1": ("2026年上半年", "上半年，"),
    "q3": ("2026年第三季度", "本季度，"),
    "term": ("", "本届以来，"),
}


@pytest.fixture(scope="module")
def town(module_transaction: None) -> Township:
    """The example town, in a term that began a year before its ledgers."""
    town = load_example_town()
    Term.objects.filter(township=town).update(began_on=YEAR_BEFORE.first)
    return town


def wordings() -> Iterator[tuple[str, str]]:
    """Yield each figure's code with a sentence that has blanks for its numbers."""
    for code, words in contents().totals.items():
        yield code, f"{words.replace(NUMBER, BLANK)}。"
    for code, figure in BY_CODE.items():
        if re.search(r"\d", figure.example) and "{" not in figure.example:
            yield code, re.sub(r"[\d.]+(?![\d.年月日])", BLANK, figure.example)


def scope_named_by(text: str, town: Township) -> ReportScope:
    return choose_scope(town, argparse.Namespace(year=YEAR, as_of=None), text).scope


def counted_wordings(scope: ReportScope) -> list[tuple[str, str]]:
    """Return the codes and wordings of the figures that have a value for the scope's subject."""
    own = {
        code: of_subject(code, scope.subject) if scope.subject else code for code, _ in wordings()
    }
    facts = ReportFacts(scope)
    facts.count_figures([code for code in own.values() if figure_of(code)])
    return [
        (own[code], words)
        for code, words in wordings()
        if figure_of(own[code]) and facts.assessed(own[code]).value
    ]


def values_in(text: str, scope: ReportScope) -> list[CheckedValue]:
    paper = verify_text(text, recent_facts(scope))
    return [value for sentence in paper.sentences for value in sentence.values]


@pytest.mark.slow
@pytest.mark.sweep(4)
@pytest.mark.parametrize(("subject", "period"), [*product(SUBJECTS, PERIODS)])
def test_verify_accepts_what_report_writes(town: Township, subject: str, period: str) -> None:
    (head, openings), (in_title, lead_in) = SUBJECTS[subject], PERIODS[period]
    random, head = Random(f"{SEED} {subject} {period}"), head.format(period=in_title)  # noqa: S311
    scope = scope_named_by(f"{head}\n{lead_in}依法履职。", town)
    assert (scope.subject.kind if scope.subject else "town") == subject
    assert scope.is_several_years is (period == "term")
    with_values = counted_wordings(scope)  # the deputy has no record in the third quarter
    assert with_values or (subject, period) == ("deputy", "q3")
    counted = random.choices(with_values, k=SENTENCES_IN_A_PAPER) if with_values else []
    for code, _ in counted[::2] if period == "term" else ():
        if adds_up_by_year(require_figure(code)):
            state_total(town=town.pk, code=code, days=YEAR_BEFORE, value=Decimal(3), by=OPERATOR)
    # Any others too: they mostly stay blanks, and are the neighbours that mislead.
    chosen = counted + random.sample([*wordings()], SENTENCES_IN_A_PAPER // 2)
    sentences = (
        random.choice(("", f"\n{lead_in}")) + random.choice(openings) + words
        for _, words in random.sample(chosen, len(chosen))
    )
    template = f"{head}\n{lead_in}{''.join(sentences)}"

    written, _ = renew_for(ReportFacts(scope), YEAR, plain_document(template))

    assert scope_named_by(written.text, town) == scope
    assert re.fullmatch(re.escape(template).replace(BLANK, ".+?"), written.text)
    values = values_in(written.text, scope)
    assert [value.message for value in values if value.verdict is ValueVerdict.DIFFERS] == [], (
        template
    )
    agreeing = {
        v.counterpart.key for v in values if v.verdict is ValueVerdict.AGREES and v.counterpart
    }
    filled = {binding.figure for binding in written.bound if binding.figure}
    assert filled <= agreeing, written.text


@pytest.mark.slow
def test_the_towns_total_never_agrees_in_a_deputys_paper(town: Township) -> None:
    head, openings = SUBJECTS["deputy"]
    head, random = head.format(period="2026年"), Random(SEED)  # noqa: S311
    scope, whole = scope_named_by(head, town), scope_named_by("工作总结", town)
    assert scope.subject
    assert not whole.subject
    of_town = ReportFacts(whole)
    sentences = [
        random.choice(openings) + words.replace(BLANK, str(of_town.assessed(code).value))
        for code, words in counted_wordings(whole)
        if words.count(BLANK) == 1 and not re.search("全[镇乡]|镇人大|党委|主席团", words)
    ]
    text = "\n".join([head, *random.sample(sentences, 4 * SENTENCES_IN_A_PAPER)])

    for value in values_in(text, scope):
        if value.verdict is ValueVerdict.AGREES and value.counterpart and value.counterpart.total:
            code = value.counterpart.key
            assert subject_of(code) == scope.subject, (value.words, value.recorded)
            assert base_of(code) in BY_CODE
            assert Decimal(ReportFacts(scope).assessed(code).value) == value.counterpart.total.value


@pytest.mark.slow
def test_a_figures_own_wording_is_filled_with_it_or_stays_open(town: Township) -> None:
    """Filling and checking share one reader, so their agreement says nothing of what it misses."""
    head = SUBJECTS["town"][0].format(period="2026年")
    scope = scope_named_by(head, town)
    facts, own, others = ReportFacts(scope), [], {}
    for code, words in counted_wordings(scope):
        if words.count(BLANK) == 1:
            written, _ = renew_for(
                ReportFacts(scope), YEAR, plain_document(f"{head}\n一年来，{words}")
            )
            for figure in {binding.figure for binding in written.bound if binding.figure}:
                if figure == code:
                    own.append(code)
                elif facts.assessed(figure).value != facts.assessed(code).value:
                    others[words] = figure
    assert others == {}
    assert len(own) >= LEAST_FILLED

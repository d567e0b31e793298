"""More deputies than were in office is a question at every way in, and an error in a paper."""

import json
from datetime import date
from pathlib import Path

import pytest
from django.test import Client

from daibiao.core.people.models import Mandate, Role
from daibiao.core.places.models import Township
from daibiao.core.registers.rules import describe_excess
from daibiao.lib.periods import Period
from daibiao.ops.commands import paste
from daibiao.ops.parser import Parser
from daibiao.papers.reports.check_results import ProblemLevel
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.filling.verification import verify_text
from daibiao.records.events.models import Event
from tests.support.builders import a_deputy, a_township, a_training, an_account
from tests.support.forms import open_form

NAMES = "王建国 李二梅 赵铁柱 孙大海 周小兰 吴长江 郑红梅 冯国强 何秀英 马成栋 唐国华"
QUESTION = "参加的代表写了30名，名册里在任的只有11名"


@pytest.fixture
def town(db: None) -> Township:
    """Eleven deputies, of whom one has two seats; a twelfth left in an earlier year."""
    town = a_township()
    persons = [a_deputy(town, name) for name in (*NAMES.split(), "钱老三")]
    Mandate.objects.create(person=persons[0], level="county")
    Mandate.objects.filter(person=persons[-1]).update(ended_on=date(2024, 5, 1))
    return town


@pytest.mark.parametrize(
    ("count", "in_office", "is_asked"), [(11, 11, False), (12, 11, True), (30, 3, False)]
)
def test_a_roster_bounds_the_count_once_it_is_one(
    count: int, in_office: int, *, is_asked: bool
) -> None:
    assert bool(describe_excess(count, in_office)) is is_asked


@pytest.mark.slow
@pytest.mark.parametrize(
    ("slug", "field"),
    [("trainings", "deputies"), ("inspections", "deputies"), ("activities", "present")],
)
@pytest.mark.parametrize("count", ["30", "30余人"])
def test_a_form_asks_once(town: Township, slug: str, field: str, count: str) -> None:
    clerk, address = Client(), f"/registers/{slug}/new/"
    clerk.force_login(an_account(Role.CLERK, town))
    form = open_form(clerk, address, field)
    texts = {"event__held_on": "2025-04-01", "event__title": "监督法", field: count}
    page = form.send(clerk, **texts).text
    assert QUESTION in page
    assert not Event.objects.exists()
    marks = [part.split('"')[0] for part in page.split('name="confirmed" value="')[1:]]
    assert form.send(clerk, **texts, confirmed=marks).status_code == 302


@pytest.mark.slow
@pytest.mark.parametrize(
    ("text", "question"),
    [
        ("镇人大视察茶园\n2025年5月8日，镇人大组织9名代表到柳湾村视察茶园。", ""),
        ("镇人大视察茶园\n2025年5月8日，镇人大组织30名代表到柳湾村视察茶园。", QUESTION),
        ("河口乡人大代表来我镇视察\n2025年5月8日，河口乡人大组织9名代表到柳湾村视察。", "河口乡"),
        ("镇人大视察防火\n2025年5月8日，代表到柳湾村视察。马成栋代表因病住院。", "因病住院"),
        ("镇人大视察防火\n2025年5月8日，代表到柳湾村视察。马成栋、唐国华因事外出。", "因事外出"),
    ],
)
def test_the_command_holds_a_text_with_the_words_in_doubt(
    town: Township, text: str, question: str, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    (file := tmp_path / "信息.txt").write_text(text, encoding="utf-8")
    paste.add_arguments(parser := Parser("paste", ""))
    paste.run(parser.parse_args([str(file), "--town", town.code, "--commit", "--json"]))
    read = json.loads(capsys.readouterr().out)
    assert question in "".join(read["questions"])
    assert (Event.objects.exists(), read["present"]) == (not question, [])


@pytest.mark.slow
@pytest.mark.parametrize(
    ("sentence", "is_error"),
    [
        ("4月1日，举办果树修剪培训，30名代表参加。", True),
        ("举办普法讲座，30余名镇人大代表参加。", True),
        ("举办普法讲座，11名代表参加。", False),
        ("举办普法讲座，30名村民代表参加。", False),
        ("举办普法讲座，省市县镇四级30名代表参加。", False),
        ("先后举办讲座3场，30名代表参加。", False),
        ("举办普法讲座，代表参加30人次。", False),
    ],
)
def test_a_paper_that_states_such_a_number_has_an_error(
    town: Township, sentence: str, *, is_error: bool
) -> None:
    training = a_training(town)
    type(training).objects.update(deputies=30)  # the record agrees with the paper
    paper = verify_text(
        f"青山镇人大2025年工作总结\n{sentence}", ReportFacts(ReportScope(town, Period.year(2025)))
    )
    errors = [p for one in paper.sentences for p in one.problems if p.level is ProblemLevel.ERROR]
    assert any(QUESTION in problem.message for problem in errors) is is_error

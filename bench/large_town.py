"""Time a short paper after a write, in the demo's town and with ten times its records.

    python bench/large_town.py

Then the town gets 500 deputies, and each a paper. Times are processor seconds in a warm process.
"""

import statistics
import sys
import time
from collections.abc import Callable, Iterator
from copy import copy
from datetime import date
from itertools import count, product
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from django.db import connection, transaction
from django.test import Client
from django.test.utils import setup_test_environment
from django.urls import reverse

from tests.support.standalone import FOLDER  # first: it sets Django up
from daibiao.core.people.models import Person, User
from daibiao.core.places.models import Township
from daibiao.core.registers.actions import save
from daibiao.demo.county import DemoOptions, generate_county
from daibiao.figures.subjects import SubjectKind
from daibiao.lib.periods import Period
from daibiao.ops.schema_setup import make_tables
from daibiao.papers.reports.facts.recent import recent_facts
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.filling.papers_for_each import set_for_each
from daibiao.papers.reports.filling.verification import verify_paper
from daibiao.papers.reports.tests.form_files import start_form
from daibiao.records.catalogue import BY_SLUG
from daibiao.records.matters.models import Opinion
from daibiao.text.documents import docx
from daibiao.text.documents.text_to_paper import paper_from_text
from tests.support.builders import OPERATOR, a_deputy, a_training, some_opinions

PROJECT = Path(__file__).resolve().parent.parent
YEAR, DAY = Period.year(2026), date(2026, 3, 5)
RUNS, FACTOR, DEPUTIES = 3, 10, 500
REGISTERS = (
    "opinions", "suggestions", "disputes", "visits", "receptions", "trainings", "activities",
)  # fmt: skip
PAPERS = {
    "a total": "总结\n全年收到代表建议{received}件。",
    "a paragraph": (
        "总结\n全年收到代表建议{received}件，开展接待活动57次。5月，组织12名代表视察农村饮水安全工程，"
        "发现问题3个。群众反映的路灯不亮、水渠堵塞等问题已经解决。"
    ),
}
_serial = count()


def seconds(work: Callable[[], object]) -> float:
    begun = time.process_time()
    work()
    return time.process_time() - begun


def correct_opinion(town: Township) -> None:
    opinion = Opinion.objects.filter(township=town, secret=False).latest("pk")
    opinion.content += str(next(_serial))
    save(row=opinion, township=town.pk, by=OPERATOR)


WRITES: dict[str, Callable[[Township], object]] = {
    "a new opinion": lambda town: some_opinions(town, 1, DAY),
    "a corrected opinion": correct_opinion,
    "a new training": lambda town: a_training(town, DAY, f"第{next(_serial)}期果树修剪"),
}


def time_papers(town: Township) -> dict[str, float]:
    """Return the median seconds of checking each paper after each write."""
    scope = ReportScope(town, YEAR)
    received = recent_facts(scope).counted("suggestions.received")

    def check(text: str) -> float:
        paper = text.format(received=received).encode()
        return seconds(lambda: verify_paper(paper, recent_facts(scope)).sentences)

    medians = {"both papers, first time": sum(map(check, PAPERS.values()))}
    for (paper, text), (name, write) in product(PAPERS.items(), WRITES.items()):
        samples = []
        for _ in range(RUNS):
            write(town)
            samples.append(check(text))
        medians[f"{paper} after {name}"] = statistics.median(samples)
    return medians


def names() -> Iterator[str]:
    return map("".join, product("马杨何罗高郭", "永建志文德玉秀金成国", "林海明军华福兰英平生"))


def copy_of(row: Any, **values: object) -> Any:
    twin = copy(row)
    vars(twin).update(id=None, **values)
    twin._state.adding = True
    twin._state.fields_cache = {}
    return twin


@transaction.atomic
def multiply_records(town: Township) -> None:
    """Copy the year's rows of the largest registers, the opinions with other speakers."""
    speakers = (f"{name[0]}{name[2]}{more}" for more in "祥贵荣财富强" for name in names())
    for register in map(BY_SLUG.__getitem__, REGISTERS):
        of_year = {register.township: town, f"{register.day}__year": YEAR.book_year}
        rows = [*register.model._default_manager.filter(**of_year)] * (FACTOR - 1)
        twins = [copy_of(row) for row in rows]
        for row, twin in zip(rows, twins, strict=True):
            if hasattr(row, "event"):
                (twin.event,) = type(row.event).objects.bulk_create([copy_of(row.event)])
            elif isinstance(row, Opinion) and row.speaker:
                twin.speaker = next(speakers)
        register.model._default_manager.bulk_create(twins)
    a_deputy(town, "安新民")  # the copies are in no log, and after this write nothing kept is used


@transaction.atomic
def add_deputies(town: Township) -> None:
    missing = DEPUTIES - Person.objects.filter(township=town).count()
    for name, _ in zip(names(), range(missing), strict=False):
        a_deputy(town, name)


def time_archive(town: Township) -> float:
    """Return the seconds of downloading a paper for each deputy."""
    text = (PROJECT / "tests/samples/templates/deputy-report.txt").read_text("utf-8")
    report = start_form(town, docx.write(paper_from_text(text)), YEAR.book_year)
    set_for_each(report=report, kind=SubjectKind.DEPUTY, by=OPERATOR)
    clerk = Client()
    clerk.force_login(User.objects.get(username="maxiaoyun"))
    begun = time.process_time()
    response = clerk.get(reverse("report-export", args=[report.pk, "zip"]))
    assert ".zip" in response["Content-Disposition"]
    return time.process_time() - begun


def main() -> None:
    setup_test_environment()  # so that the test client's host is allowed
    make_tables()
    generate_county(DemoOptions(towns=1))
    town = Township.objects.get(code="qingshan")
    small = time_papers(town)
    multiply_records(town)
    for name, large in time_papers(town).items():
        print(f"{name:40}{small[name]:6.2f} s; with {FACTOR} times the records {large:6.2f} s")
    add_deputies(town)
    print(f"a paper for each of {DEPUTIES} deputies {time_archive(town):.1f} s")
    connection.close()
    FOLDER.cleanup()


if __name__ == "__main__":
    main()

"""Time the check of an unmarked speech against drafting one, with links, and at ten times the text.

    python bench/checking.py [--times 5]

Each run loads the example town's records anew, in one warm process. Times are medians.
"""

import argparse
import re
import resource
import statistics
import sys
import time
from collections.abc import Callable
from datetime import date, timedelta
from functools import partial
from itertools import count, cycle
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from django.db import connection

from tests.support.standalone import FOLDER
from daibiao.core.places.queries import period_of
from daibiao.core.registers.actions import save
from daibiao.core.registers.author import Author
from daibiao.ops.link_options import read_answer, request_on
from daibiao.ops.schema_setup import make_tables
from daibiao.papers.reports.assistant.fact_sheets import CurrentFactSheet, make_sheet
from daibiao.papers.reports.assistant.linking.request import LinkRequest
from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.editing.from_records.first_draft import draft_paper
from daibiao.papers.reports.facts import recent
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.filling.verification import verify_paper
from daibiao.papers.reports.review.paper_review import PaperReview
from daibiao.papers.reports.writing.outlines import BY_SLUG
from daibiao.records.matters.models import Opinion
from tests.support.example_town import EXAMPLE, load_example_town

SIZE = 3000
QUERIES = 50
COUNT_OF_THINGS = r"〔(\d+)〕[件项条个]"


def word_request(scope: ReportScope) -> None:
    """As `daibiao draft --sheet --with-cases` does, without the file."""
    sheet = CurrentFactSheet.of_paper(BY_SLUG["presidium"], scope)
    offers = make_sheet(sheet=sheet, by=Author.operator())
    sheet.also_chosen = {case.key for case in sheet.proposed_cases(offers)}
    sheet.request(offers)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--times", type=int, default=5)
    times = parser.parse_args().times
    make_tables()
    town, serial = load_example_town(), count()
    scope = ReportScope(town, period_of(town, 2026))
    speech = re.sub("［[^］]*］", "", (EXAMPLE / "model-answer.txt").read_text("utf-8"))
    work, outlook = speech[:SIZE].split("二、存在的不足")

    def draft() -> None:
        """As `daibiao draft` does, without the file."""
        paper = draft_paper(BY_SLUG["presidium"], scope)
        assert PaperReview(Document(paper.draft), paper.facts, scope.year).remarks is not None

    def check(copies: int) -> int:
        # No paragraph is like another, or its reading would be reused.
        text = f"{work * copies}二、存在的不足{outlook * copies}"
        text = re.sub("。\n", lambda _: f"（第{next(serial) % 1000}）。\n", text)
        return len(verify_paper(text.encode(), recent.recent_facts(scope)).sentences)

    paper = f"{work}二、存在的不足{outlook}".encode()
    request = request_on(verify_paper(paper, recent.recent_facts(scope)).review.reader)
    take = partial(take_answer, scope, paper)
    drafted, answered = measure(draft, times), measure(partial(take, an_answer(request)), times)
    asked = measure(lambda: word_request(scope), times)
    once, tenfold = measure(lambda: check(1), times), measure(lambda: check(10), times)
    queried = measure(partial(take, with_queries(request)), times)
    anew, corrected = measure(lambda: check_line(scope), times), after_a_correction(scope, times)
    rows = (
        ("word its request", asked, drafted, "a draft"),
        ("check 3,000 characters", once, drafted, "a draft"),
        ("check 30,000 characters", tenfold, once, "3,000"),
        ("check with an answer", answered, once, "without"),
        (f"the same with {QUERIES} queries", queried, answered, "none"),
        ("a line, record corrected", corrected, anew, "loading anew"),
    )
    print(f"draft the speech         {drafted:6.2f} s")
    for name, seconds, peer, of_peer in rows:
        print(f"{name:<24} {seconds:6.2f} s, {seconds / peer:4.1f} × {of_peer}")
    print(f"peak memory {resource.getrusage(resource.RUSAGE_SELF).ru_maxrss >> 10:17} MiB")
    connection.close()
    FOLDER.cleanup()


def take_answer(scope: ReportScope, paper: bytes, answer: str) -> int:
    """As `daibiao verify --answer` does: number the blanks, read the answer, then check."""
    verified = verify_paper(paper, recent.recent_facts(scope))
    read = read_answer(verified.review.reader, answer)
    return len(verified.linked(read.links, read.readings).sentences)


def an_answer(request: LinkRequest) -> str:
    """Link each count of things to one fact; reading a line costs the same whichever it is."""
    fact = next(number for number, text in request.facts.items() if text == "收到代表建议8件")
    lines = dict.fromkeys(request.questions.numbers, "无")
    lines |= {int(blank): f"{fact}|8" for blank in re.findall(COUNT_OF_THINGS, request.text)}
    return "".join(f"{blank}|{line}\n" for blank, line in lines.items())


def with_queries(request: LinkRequest) -> str:
    """Answer the counts of things with different queries; a blank may get several."""
    blanks = cycle(re.findall(COUNT_OF_THINGS, request.text))
    days = (date(2026, 2, 1) + timedelta(days=n) for n in range(QUERIES))
    query = "条数(代表建议办理台账; 办理结果=A类; 收到时间=2026-01-01~{})"
    return "".join(f"{next(blanks)}|查|{query.format(day)}\n" for day in days)


def check_line(scope: ReportScope) -> int:
    """Check a paper so short that only loading the records counts."""
    return len(
        verify_paper("总结\n收到代表建议8件。".encode(), recent.recent_facts(scope)).sentences
    )


def after_a_correction(scope: ReportScope, times: int) -> float:
    """Return the seconds of checking a paper again after one opinion was reworded."""
    samples, opinion = [], Opinion.objects.earliest("pk")
    for number in range(times + 1):
        opinion.content += str(number)
        save(row=opinion, township=opinion.township_id, by=Author.operator())
        began = time.process_time()
        check_line(scope)
        samples.append(time.process_time() - began)
    return statistics.median(samples[1:])


def measure(work: Callable[[], object], times: int) -> float:
    """Return the seconds of the processor; the first run only warms up."""
    samples = []
    for _ in range(times + 1):
        recent._kept.clear()  # noqa: SLF001 - as in a new process
        began = time.process_time()
        work()
        samples.append(time.process_time() - began)
    return statistics.median(samples[1:])


if __name__ == "__main__":
    main()

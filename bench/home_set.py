"""The processor time of each demo home's whole set, with that of the PDF engine.

    python bench/home_set.py

The peer is the same home's boards alone.
"""

import resource
import sys
import time
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from django.utils import timezone

from tests.support.standalone import FOLDER
from bench.report import daibiao
from daibiao.core.places.models import Township
from daibiao.core.registers.author import Author
from daibiao.papers.binder.evidence import Scope
from daibiao.papers.binder.home_set import write_set, zip_files
from daibiao.papers.reports.totals.reporting_year import year_reported_on
from daibiao.papers.walls.actions import Choice, print_wall
from daibiao.papers.walls.queries import open_homes
from daibiao.text.documents import board_pdf
from daibiao.text.documents.pdf_process import end_idle_engines


def processor_time() -> float:
    end_idle_engines()  # a child's time is known once it has ended
    children = resource.getrusage(resource.RUSAGE_CHILDREN)
    return time.process_time() + children.ru_utime + children.ru_stime


def main() -> None:
    daibiao("init")
    daibiao("demo", "--towns", "1", "--years", "2")
    town, today = Township.objects.get(code="qingshan"), timezone.localdate()
    choice, by = Choice(year_reported_on(town.pk, today)), Author.operator()
    for home in reversed(open_homes(town)):
        start = processor_time()
        boards = print_wall(home=home, choice=choice, on=today, site="https://a.example", by=by)
        zip_files(write_set(Scope(town, choice.year, today, home), boards, board_pdf.Size.WALL))
        whole = processor_time()
        board_pdf.write(boards)
        print(f"{home}: {whole - start:.1f} s; drawing its boards {processor_time() - whole:.1f} s")
    FOLDER.cleanup()


if __name__ == "__main__":
    main()

"""Time `report` on a list of 500 rows, beside docxtpl writing a tagged copy from ready rows.

    python bench/forms.py [--times 5]

It needs `pip install docxtpl`. Times are medians of processor seconds in one warm process.
"""

import argparse
import sys
from contextlib import redirect_stderr, redirect_stdout
from datetime import date, timedelta
from functools import partial
from io import BytesIO, StringIO
from itertools import cycle
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from docxtpl import DocxTemplate

from tests.support.standalone import FOLDER
from bench.filling import median
from daibiao.core.people.models import Person
from daibiao.core.places.models import Township
from daibiao.ops.commands import report as command
from daibiao.ops.schema_setup import make_tables
from daibiao.records.matters.models import Suggestion
from tests.support.county_forms import ENDINGS, build_form, rows_in, spare_rows
from tests.support.example_town import load_example_town

ROWS = 500
HEADINGS = ("序号", "建议编号", "案由", "提出人", "提出日期", "是否答复", "是否办结")
HEAD = f"2026年代表建议办理情况汇总表\n{'|'.join(HEADINGS)}"


def add_suggestions(town: Township) -> None:
    numbers = range(Suggestion.objects.filter(received_on__year=2026).count(), ROWS)
    Suggestion.objects.bulk_create(
        Suggestion(
            township=town,
            number=f"补{number}",
            title=f"关于硬化第{number}段产业路的建议",
            lead=lead,
            received_on=date(2026, 1, 1) + timedelta(days=number % 200),
        )
        for number, lead in zip(numbers, cycle(Person.objects.filter(township=town)), strict=False)
    )


def time_report(town: Township, ending: str, times: int) -> tuple[float, list[list[str]]]:
    form, out = (Path(FOLDER.name) / f"{name}.{ending}" for name in ("form", "out"))
    form.write_bytes(build_form(f"{HEAD}\n{spare_rows(20, len(HEADINGS))}", ending))
    parser = argparse.ArgumentParser()
    command.add_arguments(parser)
    args = parser.parse_args([str(form), "--town", town.code, "--year", "2026", "-o", str(out)])
    with redirect_stdout(StringIO()), redirect_stderr(StringIO()):
        command.run(args)
        seconds = median(partial(command.run, args), times)
    return seconds, rows_in(out.read_bytes(), ending)[1:]


def time_peer(rows: list[list[str]], times: int) -> float:
    rest = "|" * (len(HEADINGS) - 1)
    cells = "|".join(f"{{{{ row[{at}] }}}}" for at in range(len(HEADINGS)))
    sketch = f"{HEAD}\n{{%tr for row in rows %}}{rest}\n{cells}\n{{%tr endfor %}}{rest}"
    tagged = build_form(sketch, "docx")

    def write() -> None:
        template = DocxTemplate(BytesIO(tagged))
        template.render({"rows": rows}, autoescape=True)
        template.save(BytesIO())

    write()
    return median(write, times)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--times", type=int, default=5)
    times = parser.parse_args().times
    make_tables()
    town = load_example_town(with_more_registers=True)
    add_suggestions(town)
    results = {ending: time_report(town, ending, times) for ending in ENDINGS}
    peer = time_peer(results["docx"][1], times)
    for ending, (seconds, rows) in results.items():
        print(
            f"{ending}: {len(rows)} rows read, counted and written in {seconds:.2f} s, "
            f"{seconds / peer:.1f} times docxtpl's {peer:.3f} s"
        )


if __name__ == "__main__":
    main()

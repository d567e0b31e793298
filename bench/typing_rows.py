"""Time a typed row against showing its list, in processor time.

    python bench/typing_rows.py [--visits 1000]

It is measured with so many stored visits, and again with ten times as many. Times are medians.
"""

import argparse
import statistics
import sys
import time
from collections.abc import Callable
from itertools import count
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from django.db import connection
from django.test import Client
from django.utils import timezone

from tests.support.standalone import FOLDER
from daibiao.core.people.models import Role
from daibiao.ops.schema_setup import make_tables
from tests.support.builders import a_deputy, a_township, an_account, some_visits

TIMES = 20


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--visits", type=int, default=1000)
    visits = parser.parse_args().visits
    make_tables()
    town, client, serial = a_township(), Client(SERVER_NAME="localhost"), count()
    client.force_login(an_account(Role.CLERK, town))
    typed = {"town": town.pk, "deputy": a_deputy(town).name, "visited_on": "今天", "matter": "看望"}

    def save_row() -> int:
        number = next(serial)
        values = typed | {"ticket": f"t{number}", "head": f"户主{number}"}
        return client.post("/registers/visits/typed/", values).status_code

    def show_list() -> int:
        return client.get("/registers/visits/").status_code

    for more, stored in ((visits, visits), (9 * visits, 10 * visits)):
        some_visits(town, more, timezone.localdate())
        times = [(seconds(save_row), seconds(show_list)) for _ in range(TIMES)]
        saved, shown = map(statistics.median, zip(*times, strict=True))
        print(f"{stored:6} visits: list {shown * 1000:4.0f} ms, a row {saved / shown:4.2f} × that")
    connection.close()
    FOLDER.cleanup()


def seconds(send: Callable[[], int]) -> float:
    began = time.process_time()
    if (status := send()) != 200:
        raise SystemExit(f"the answer was {status}")
    return time.process_time() - began


if __name__ == "__main__":
    main()

"""Run the benchmarks that have a peer, one after another: `python -m bench [NAME ...]`."""

import argparse
import subprocess
import sys
from pathlib import Path

# By name: what it is measured beside, and its arguments.
BENCHMARKS = {
    "importing": ("calamine alone", "--rows 100000 --times 1 --ways calamine commit"),
    "reimporting": ("the first import", ""),
    "figures": ("the same counts in bare SQL", "--rows 10000"),
    "lists": ("the bare SQL of each page", "--rows 10000 --times 12"),
    "office": ("Django's admin", ""),
    "first_screens": ("a list page", ""),
    "follow_ups": ("a tenth of the items", ""),
    "pay_list": ("a tenth of the events", ""),
    "deputy_pages": ("a tenth of the households", ""),
    "after_a_write": ("a list page", ""),
    "signing": ("the signed Word file", ""),
    "checking": ("drafting the speech", ""),
    "large_town": ("a tenth of the records", ""),
    "filling": ("the editor, and one paper", ""),
    "forms": ("docxtpl", ""),
    "collecting": ("openpyxl appending the same rows", ""),
    "masking": ("the clerk's pages", ""),
    "drafting": ("a list page", ""),
    "first_request": ("the last release without the name tagger", ""),
    "first_use": ("a list page", ""),
    "cold_start": ("a bare start of Django", ""),
    "session_kit": ("python-docx", ""),
    "saving": ("the same forms without the shared form layer", ""),
    "typing_rows": ("the list that they are typed into", ""),
    "pasting": ("the empty form of a register", ""),
    "news_folder": ("python-docx opening the same files", ""),
    "binder": ("Pillow scaling the same photographs", ""),
    "home_set": ("the same home's boards alone", ""),
    "second_copy": ("a full copy", ""),
    "county": ("an eighth of the towns, and PostgreSQL's JIT", ""),
    "writers": ("Django's default SQLite settings", ""),
    "shortcuts": ("Django without them", ""),
}


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("names", nargs="*", metavar="NAME", help=", ".join(BENCHMARKS))
    names = parser.parse_args().names or list(BENCHMARKS)
    if unknown := set(names) - BENCHMARKS.keys():
        parser.error(f"no such benchmark: {', '.join(sorted(unknown))}")
    failed = False
    for name in names:
        peer, arguments = BENCHMARKS[name]
        print(f"\n== {name}, beside {peer}", flush=True)
        script = Path(__file__).with_name(f"{name}.py")
        failed |= bool(subprocess.call([sys.executable, script, *arguments.split()]))
    return int(failed)


if __name__ == "__main__":
    sys.exit(main())

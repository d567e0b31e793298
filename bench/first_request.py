"""Time the first request from 20 news items, and a repeated one, against another checkout.

python bench/first_request.py [OTHER] [--turns 3]

Without OTHER, the peer is the last release without the tagger, taken from the Git history.
Each turn is a new process, so the first request loads the name tagger and reads every item.
"""

# ruff: noqa: PLC0415 - the project is imported only from the checkout that is measured

import argparse
import json
import shutil
import subprocess
import sys
import tempfile
import time
from pathlib import Path

HERE = Path(__file__).resolve()
ITEMS = HERE.parent.parent / "tests/samples/pastes/year_of_news.txt"
PROSE = HERE.parent.parent / "tests/samples/prose"
ITEM_CHARS = 480  # a published item's usual length; the samples are filled up to it
YEAR = 2026
RELEASE_WITHOUT_TAGGER = "60c399b"
BUILT_FOLDERS = ("daibiao/web/assets/built", "daibiao/web/static/built")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("other", type=Path, nargs="?")
    parser.add_argument("--turns", type=int, default=3)
    parser.add_argument("--measure", action="store_true", help="measure OTHER alone, as JSON")
    args = parser.parse_args()
    if args.measure:
        sys.path.insert(0, str(args.other))
        print(json.dumps(measure()))
        return
    with tempfile.TemporaryDirectory() as folder:
        peer = args.other or unpack_release(Path(folder))
        checkouts = (HERE.parent.parent, peer.resolve())
        turns = [[run(checkout) for checkout in checkouts] for _ in range(args.turns)]
    for name in turns[0][0]:
        own, other = (min(turn[side][name] for turn in turns) for side in (0, 1))
        print(f"{name:<10}{own:7.0f} /{other:6.0f} ms = {own / other:.2f}")


def unpack_release(folder: Path) -> Path:
    """Return the folder with the release's source. It borrows this checkout's built pages."""
    root = HERE.parent.parent
    archive = folder / "release.zip"
    command = ["git", "archive", "-o", str(archive), RELEASE_WITHOUT_TAGGER]
    subprocess.run(command, cwd=root, check=True)
    shutil.unpack_archive(archive, folder)
    for built in BUILT_FOLDERS:
        shutil.copytree(root / built, folder / built)
    return folder


def run(checkout: Path) -> dict[str, float]:
    command = [sys.executable, str(HERE), str(checkout), "--measure"]
    times: dict[str, float] = json.loads(subprocess.check_output(command, cwd=checkout))
    return times


def items() -> list[str]:
    lines = (line for file in sorted(PROSE.iterdir()) for line in file.read_text("utf-8").split())
    sentences = iter(dict.fromkeys(line for line in lines if line.endswith("。")))
    texts = []
    for item in ITEMS.read_text("utf-8").strip().split("\n\n"):
        text = item + "\n"
        while len(text) < ITEM_CHARS:
            text += next(sentences)
        texts.append(text)
    return texts


def measure() -> dict[str, float]:
    """Return the processor time in milliseconds, by the steps that every release takes."""
    from tests.support.standalone import FOLDER  # first: it sets Django up

    # isort: split
    from django.core.files.uploadedfile import SimpleUploadedFile
    from django.test import Client, override_settings

    from bench.shortcuts import migrate_everything
    from daibiao.core.people.models import Role
    from daibiao.papers.reports.models import RecordNote
    from tests.support.builders import a_township, an_account

    migrate_everything()
    clerk = Client()
    clerk.force_login(an_account(Role.CLERK, a_township("hekou", "河口镇")))
    files = [SimpleUploadedFile(f"{n}.txt", text.encode()) for n, text in enumerate(items())]
    with override_settings(ALLOWED_HOSTS=["testserver"]), FOLDER:
        job = clerk.post("/import/", {"year": YEAR, "files": files}).headers["Location"]
        began = time.process_time()
        clerk.post(f"{job}write/")
        paper = {"source": "presidium", "span": "office", "by_model": "1"}
        page = clerk.post(f"/report/new/?year={YEAR}", paper).headers["Location"]
        clerk.get(page)
        notes = RecordNote.objects.exclude(material="").values_list("pk", flat=True)
        assert clerk.post(page, {"do": "clear", "news": [*notes]}).status_code == 302
        assert clerk.get(page).text.count("信息稿（") >= len(files)
        first, repeated = time.process_time() - began, []
        for _ in range(5):
            began = time.process_time()
            clerk.get(page)
            repeated.append(time.process_time() - began)
    return {"first": 1000 * first, "repeated": 1000 * min(repeated)}


if __name__ == "__main__":
    main()

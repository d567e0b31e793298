"""Time a folder of news items from its upload to its first form, with the peak of memory.

python bench/news_folder.py [--items 100]
"""

import argparse
import gc
import resource
import sys
import time
from pathlib import Path

from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection
from django.test import Client, override_settings
from docx import Document

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from tests.support.standalone import FOLDER
from bench.binder import a_grainy_photo, with_its_own_pixels
from bench.shortcuts import migrate_everything
from daibiao.core.people.models import Role
from tests.support.builders import a_township, an_account
from tests.support.news_items import word_file

PHOTOS_PER_ITEM = 3
PORTION = 10  # as the page sends them
NEWS = (
    "镇人大视察第{0}标段\n3月4日，镇人大组织9名代表到柳湾村视察第{0}标段。"
    + "代表们询问了工期。" * 60
)


def write_items(count: int) -> list[Path]:
    photo, paths = a_grainy_photo(), []
    for number in range(count):
        first = number * PHOTOS_PER_ITEM
        photos = [with_its_own_pixels(photo, first + more) for more in range(PHOTOS_PER_ITEM)]
        paths.append(Path(FOLDER.name) / f"{number}.docx")
        paths[-1].write_bytes(word_file(NEWS.format(number), photos=photos))
        gc.collect()  # what the sender leaves behind would count as the server's memory
    return paths


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--items", type=int, default=100)
    paths = write_items(parser.parse_args().items)
    migrate_everything()
    client = Client()
    client.force_login(an_account(Role.CLERK, a_township()))
    start = time.perf_counter()
    for at in range(0, len(paths), PORTION):
        files = [SimpleUploadedFile(p.name, p.read_bytes()) for p in paths[at : at + PORTION]]
        assert client.post("/paste/news/read/", {"files": files}).json() == {"rest": []}
        gc.collect()
    assert f"共有{len(paths)}份" in client.get("/paste/news/").text
    taken = time.perf_counter() - start
    peak = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1024
    start = time.perf_counter()
    for path in paths:
        Document(str(path))
    peer = time.perf_counter() - start
    size = sum(path.stat().st_size for path in paths) / 1e6
    print(f"{len(paths)} files, {size:.0f} MB: listed in {taken:.1f} s; {peak:.0f} MiB in all")
    print(f"python-docx opens them in {peer:.1f} s: {taken / peer:.1f}")
    connection.close()
    FOLDER.cleanup()


if __name__ == "__main__":
    with override_settings(ALLOWED_HOSTS=["testserver"]):
        main()

from __future__ import annotations

from threading import enumerate as threads

import pytest

from daibiao.documents import pdf
from daibiao.ops import preload


def wait() -> None:
    for thread in threads():
        if thread.name == "warm":
            thread.join(10)


def test_the_fonts_are_there_before_anybody_asks_for_a_paper() -> None:
    pdf.scan_fonts.cache_clear()
    preload.preload_fonts()
    wait()
    assert pdf.scan_fonts.cache_info().currsize == 1


def test_a_machine_without_chinese_fonts_serves_all_the_same(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    def without(*_: object) -> bytes:
        raise pdf.NoChineseFont

    monkeypatch.setattr(preload, "write", without)
    preload._typeset_sample()

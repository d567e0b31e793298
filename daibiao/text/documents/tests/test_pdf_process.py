"""The PDF engine's process: shared by a batch, ended when idle, and replaced when it fails."""

import signal
import sys
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor, as_completed
from pathlib import Path
from subprocess import Popen
from threading import Timer

import pytest

from daibiao.text.documents import pdf, pdf_process
from daibiao.text.documents.errors import PdfUnavailable


@pytest.fixture(autouse=True)
def no_engine() -> Iterator[None]:
    pdf_process.end_idle_engines()
    yield
    pdf_process.end_idle_engines()


def typeset(folder: Path, source: str = "page") -> bytes:
    (folder / "test.typ").write_text(source)
    return pdf.typeset_in(folder, "test.typ", {})


def running() -> Popen[bytes]:
    (engine,) = pdf_process._idle
    return engine.process


def test_a_batch_shares_one_process(tmp_path: Path) -> None:
    first, process = typeset(tmp_path, "one"), running()
    assert first.startswith(b"%PDF")
    assert len(typeset(tmp_path, "one #pagebreak() two")) > len(first)
    assert running() is process


@pytest.mark.slow
def test_the_process_ends_when_idle(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    typeset(tmp_path)
    process = running()
    monkeypatch.setattr(pdf_process, "IDLE_SECONDS", 0)
    typeset(tmp_path)
    assert process.wait(60) is not None
    assert typeset(tmp_path).startswith(b"%PDF")


@pytest.mark.slow
def test_the_process_ends_when_its_parent_is_gone(tmp_path: Path) -> None:
    typeset(tmp_path)
    process = running()
    assert process.stdin
    process.stdin.close()
    assert process.wait(60) == 0
    assert typeset(tmp_path).startswith(b"%PDF")


@pytest.mark.slow
def test_a_crash_is_explained_and_the_next_pdf_is_made(tmp_path: Path) -> None:
    typeset(tmp_path)
    running().send_signal(signal.SIGSTOP)
    Timer(0.5, running().kill).start()
    with pytest.raises(PdfUnavailable, match="排版程序没有正常运行"):
        typeset(tmp_path)
    assert typeset(tmp_path).startswith(b"%PDF")


def test_a_process_that_hangs_is_ended(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    typeset(tmp_path)
    process = running()
    process.send_signal(signal.SIGSTOP)
    monkeypatch.setattr(pdf_process, "TIMEOUT_SECONDS", 0.1)
    with pytest.raises(PdfUnavailable, match="用时太长"):
        typeset(tmp_path)
    assert process.poll() is not None


@pytest.mark.slow
def test_a_process_that_cannot_start_is_explained(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(sys, "executable", str(tmp_path / "missing"))
    with pytest.raises(PdfUnavailable, match="排版程序没有正常运行"):
        typeset(tmp_path)


@pytest.mark.slow
def test_a_long_job_holds_up_no_other(tmp_path: Path) -> None:
    (other := tmp_path / "other").mkdir()
    typeset(tmp_path)
    process = running()
    process.send_signal(signal.SIGSTOP)
    with ThreadPoolExecutor() as threads:
        jobs = [threads.submit(typeset, folder) for folder in (tmp_path, other)]
        try:
            assert next(as_completed(jobs, 60)).result().startswith(b"%PDF")
        finally:
            process.send_signal(signal.SIGCONT)
    assert all(job.result().startswith(b"%PDF") for job in jobs)


def test_a_mistake_in_a_template_is_named(tmp_path: Path) -> None:
    with pytest.raises(RuntimeError, match="no such page"):
        typeset(tmp_path, '#panic("no such page")')

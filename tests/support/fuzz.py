"""Fuzz the readers with generated texts, damaged Word files and damaged sheets.

    python -m tests.support.fuzz [--minutes 60] [--seed 1] [--only slots proofreading word forms]

The same seed tries the same things. `tests/test_fuzzing.py` tries a few of them at every check,
`script/test --nightly inputs` 50 minutes.

Stops at the first text that breaks a promise (no crash, offsets that fit, no more than SLOWEST
seconds of the processor for 3,000 characters) and prints the shortest one that hypothesis finds.
"""

import argparse
import io
import re
import signal
import time
import zipfile
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress

from hypothesis import HealthCheck, given, seed, settings
from hypothesis import strategies as st

from daibiao.lib.sheets import UnreadableFile, read_bytes
from daibiao.lib.sheets.table import SheetColumn, SheetRow, SheetTable
from daibiao.lib.sheets.table import write as write_sheet
from daibiao.papers.reports.drafts.parsing import UploadedReport, parse_file
from daibiao.papers.reports.drafts.tree import dump_document, load_document
from daibiao.papers.reports.export.file_plan import FilePlan
from daibiao.papers.reports.export.source_file import SourceFile
from daibiao.papers.reports.reader.tables.list_shapes import find_list_shapes
from daibiao.text.documents import docx
from daibiao.text.documents.errors import UnreadableDocument
from daibiao.text.documents.file_changes import ListRows, NotFillable, Replacement
from daibiao.text.documents.reader import read
from daibiao.text.documents.sheet_filling import fill_workbook
from daibiao.text.documents.text_to_paper import paper_from_text
from daibiao.text.documents.word_filling import replace_words
from daibiao.text.proofreading.run import proofread
from daibiao.text.prose.quantities.blanks import find_name_blanks
from daibiao.text.prose.quantities.measures import WORDS
from daibiao.text.prose.quantities.slots import find_slots
from daibiao.text.prose.quantities.verbs import VERBS
from tests.support.county_forms import ENDINGS, build_form, spare_rows
from tests.support.word_templates import UNDERLINE, package, run

Made = Mapping[str, st.SearchStrategy[object]]
LONG = 3_000
SLOWEST = 3.0
SLOWEST_PROOFREADING = 10.0  # a text with a possible typo at every place takes 1.6 to 3.2 s
HANG_SECONDS = 60
EXAMPLES = 100

_VOCABULARY = """
代表 人大代表 建议 意见 其中 占 共 合计 第 届 届人大 会议 年 月 日 约 近 余 多 以上 左右 至
到 的 和 不 镇 村 乡 县 XXX ×× ** __ （） （ ） ( ) [ ] 〇〇 ○ &&& ++ ？ # ￥ ¥ ％ % ‰
， 。 、 ； ： ！ “ ” 《 》 —— - ~ ～ · . \\ ＼ / 一是 二是 一、 二、 （一） （二） 1.
2、 ① ② 一 二 两 三 十 百 千 万 亿 半 零 几 数 0 1 2 48 45 2023 20231 1,250 3.5 ０ ９ 增长
率 办结率 满意率 与去年 比 同比 收到 办结 微信 www.example.cn 付费 下载 第1页共2页 一件件
三个代表 百分之
"""
_PIECES = [
    *_VOCABULARY.split(),
    "\n",
    "\r\n",
    " ",
    "\u3000",
    "\t",
    "\x00",
    "\ufeff",
    "\ud7ff",
    "😀",
    "\u200b",
]


@contextmanager
def failing_on_hang() -> Iterator[None]:
    """Interrupt the block after HANG_SECONDS of processor time, also inside a pattern."""

    def fail(*_: object) -> None:
        raise AssertionError(f"no end after {HANG_SECONDS} s")

    previous = signal.signal(signal.SIGVTALRM, fail)
    signal.setitimer(signal.ITIMER_VIRTUAL, HANG_SECONDS)
    try:
        yield
    finally:
        signal.setitimer(signal.ITIMER_VIRTUAL, 0)
        signal.signal(signal.SIGVTALRM, previous)


def texts() -> st.SearchStrategy[str]:
    """Sentences of the field's own pieces, with runs of one piece and any character between."""
    piece = st.one_of(
        st.sampled_from(_PIECES),
        st.sampled_from(sorted(WORDS)),
        st.sampled_from(sorted(VERBS)),
        st.text(max_size=6),
    )
    repeated = st.builds(lambda part, times: part * times, piece, st.sampled_from([1, 1, 1, 2, 30]))
    return st.lists(repeated, max_size=60).map("".join)


def slots(text: str) -> None:
    last = 0
    for slot in _in_time(find_slots, text):
        assert last <= slot.start < slot.end <= len(text)
        assert text[slot.start : slot.end] == slot.text
        last = slot.end
    for blank in find_name_blanks(text):
        assert text[blank.start : blank.end] == blank.text


def proofreading(text: str) -> None:
    for finding in _in_time(proofread, text, SLOWEST_PROOFREADING):
        assert 0 <= finding.start <= finding.end <= len(text)
        assert text[finding.start : finding.end] == finding.quote


def word(text: str, cuts: Sequence[tuple[int, bytes]]) -> None:
    """Its words come back from a whole file; a damaged one is read or refused in a sentence."""
    whole = docx.write(paper_from_text("".join(c for c in text if c.isprintable()).strip() or "无"))
    assert read(whole).strip()
    for damaged in (_cut(whole, cuts), _cut_inside(whole, cuts)):
        with suppress(UnreadableDocument):
            read(damaged)


def blanks(text: str, cuts: Sequence[tuple[int, bytes]]) -> None:
    """Every blank of a template can be filled in its file; a damaged one may be refused."""
    words = [
        part for part in re.split("( +|\u3000+)", text) if part.isprintable() or part == "\u3000"
    ]
    runs = "".join(run(part, UNDERLINE * (len(part) % 2)) for part in words)
    cell = f"<w:tc><w:p>{runs}</w:p></w:tc>"
    rows = f"<w:tr>{cell}{cell}</w:tr><w:tr>{cell}<w:tc><w:p/></w:tc></w:tr>"
    whole = package(f"<w:p>{run('汇报')}</w:p><w:p>{runs}</w:p><w:tbl>{rows}</w:tbl>")
    _in_time(find_name_blanks, text)
    for file in (whole, _cut_inside(whole, cuts)):
        with suppress(UnreadableDocument):
            given = parse_file(file).text
            found = [*find_name_blanks(given), *(s for s in find_slots(given) if s.is_placeholder)]
            ones = [Replacement(b.start, b.end, "1") for b in sorted(found, key=lambda b: b.start)]
            with suppress(*([] if file is whole else [NotFillable])):
                assert read(replace_words(file, ones)).count("1") >= len(ones)


def sheets(rows: list[list[str]], cuts: Sequence[tuple[int, bytes]]) -> None:
    """What was written is read again; a damaged file is read or refused in a sentence."""
    columns = tuple(SheetColumn(heading=f"栏{n}") for n in range(max(map(len, rows), default=1)))
    table = SheetTable(
        tab="台账", title="题", columns=columns, rows=[SheetRow(cells=r) for r in rows]
    )
    whole = write_sheet(table)
    assert read_bytes(whole).sheets
    lines = "\n".join(",".join(row) for row in rows).encode("gb18030", errors="replace")
    inside = _cut_inside(whole, cuts, "xl/worksheets/sheet1.xml")
    for damaged in (_cut(whole, cuts), inside, _cut(lines, cuts)):
        begun = time.process_time()
        with suppress(UnreadableFile):
            read_bytes(damaged)
        assert time.process_time() - begun < SLOWEST


def forms(rows: list[list[str]], ending: str, cuts: Sequence[tuple[int, bytes]]) -> None:
    """A form's lists are found and take more rows; a damaged form may be refused."""
    width = max(map(len, rows), default=1) + 1
    cells = ([_in_a_sketch(cell) for cell in row] + [""] * (width - len(row)) for row in rows)
    lines = [
        "名册",
        *("|".join(row) for row in cells),
        "|".join("栏" * width),
        spare_rows(2, width),
    ]
    whole = build_form("\n".join(lines), ending)
    part = "word/document.xml" if ending == "docx" else "xl/worksheets/sheet1.xml"
    write = replace_words if ending == "docx" else fill_workbook
    for file in (whole, _cut(whole, cuts), _cut_inside(whole, cuts, part)):
        begun = time.process_time()
        with suppress(*([] if file is whole else [UnreadableDocument, NotFillable])):
            upload = parse_file(file)
            text = upload.text
            _comes_back(upload)
            for shape in (one for one in find_list_shapes(text) if not one.is_typed):
                listed = ListRows(text.index("__", shape.rows[0][0].start), [["甲"] * width] * 3)
                assert parse_file(write(file, [], [listed])).text.count("甲") >= 3
        assert time.process_time() - begun < SLOWEST


def _comes_back(upload: UploadedReport) -> None:
    """Each line has an origin of its own, the tree holds it, and nothing is to be written."""
    *lines, _ = upload.document.draft.paragraphs
    assert len({line.origin for line in lines if line.origin}) == len(lines)
    assert load_document(dump_document(upload.document)) == upload.document
    file = SourceFile(upload.document)
    plan = FilePlan(file, file.draft, (), can_move=True)
    assert (plan.replacements(), plan.list_rows(), plan.added_lines()) == ([], [], [])


def _in_a_sketch(cell: str) -> str:
    words = "".join(sign for sign in cell if sign.isprintable() and sign not in "|<^")
    return words[:15] if words.isdecimal() else words


def _cut(data: bytes, cuts: Sequence[tuple[int, bytes]]) -> bytes:
    for where, new in cuts:
        at = where % max(1, len(data))
        data = data[:at] + new + data[at + len(new) :]
    return data


def _cut_inside(
    data: bytes, cuts: Sequence[tuple[int, bytes]], inside: str = "word/document.xml"
) -> bytes:
    """Damage in the words of the paper, not in the box they come in."""
    out = io.BytesIO()
    with zipfile.ZipFile(io.BytesIO(data)) as old, zipfile.ZipFile(out, "w") as new:
        for name in old.namelist():
            part = old.read(name)
            new.writestr(name, _cut(part, cuts) if name == inside else part)
    return out.getvalue()


def _in_time[Found](
    work: Callable[[str], tuple[Found, ...]], text: str, limit: float = SLOWEST
) -> tuple[Found, ...]:
    """The same text over and over must not take more than its length lets expect."""
    found = work(text)  # first, so that loading patterns and word lists is not timed
    if text:
        long = (text * (LONG // len(text) + 1))[:LONG]
        begun = time.process_time()
        work(long)
        took = time.process_time() - begun
        assert took < limit, f"{took:.1f} s for {LONG} characters"
    return found


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--minutes", type=float, default=60)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--only", nargs="*", choices=sorted(TRIALS), default=sorted(TRIALS))
    args = parser.parse_args()
    end, tried = time.monotonic() + args.minutes * 60, 0
    while time.monotonic() < end:
        for name in args.only:
            seed(args.seed + tried)(trial(*TRIALS[name]))()
            tried += EXAMPLES
        print(f"{tried} tried, nothing broke", flush=True)


def trial(check: Callable[..., None], made: Made, examples: int = EXAMPLES) -> Callable[[], None]:
    patient = settings(
        max_examples=examples,
        deadline=None,
        database=None,
        suppress_health_check=list(HealthCheck),
    )
    return patient(given(**made)(failing_on_hang()(check)))


CELLS = st.one_of(st.sampled_from(_PIECES), st.text(max_size=8), st.integers().map(str))
CUTS = st.lists(st.tuples(st.integers(0, 100_000), st.binary(min_size=1, max_size=8)), max_size=6)
ROWS = st.lists(st.lists(CELLS, min_size=1, max_size=8), max_size=12)
TRIALS: dict[str, tuple[Callable[..., None], Made]] = {
    "slots": (slots, {"text": texts()}),
    "proofreading": (proofreading, {"text": texts()}),
    "word": (word, {"text": texts(), "cuts": CUTS}),
    "blanks": (blanks, {"text": texts(), "cuts": CUTS}),
    "sheets": (sheets, {"rows": ROWS, "cuts": CUTS}),
    "forms": (forms, {"rows": ROWS, "ending": st.sampled_from(ENDINGS), "cuts": CUTS}),
}


if __name__ == "__main__":
    main()

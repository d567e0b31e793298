"""Write the files that a deputies' home needs for an inspection: boards, books and checklist."""

from collections.abc import Iterable, Sequence
from io import BytesIO
from zipfile import ZIP_DEFLATED, ZipFile

from daibiao.core.places.models import Home
from daibiao.lib.file_names import safe_file_name
from daibiao.lib.text_filter import filtering_text
from daibiao.papers.binder.book_tables import build_book
from daibiao.papers.binder.books import BOOKS, RecordBook
from daibiao.papers.binder.evidence import Evidence, Scope, gather_evidence
from daibiao.papers.binder.inspection import build_checklist, inspect_home
from daibiao.papers.binder.output import WRITERS, mask_for_volume
from daibiao.papers.walls.wall_texts import build_wall_texts
from daibiao.text.documents import board_pdf, docx, pdf
from daibiao.text.documents.board_pdf import STRIP_SIZE, Size
from daibiao.text.documents.boards import Board, BoardKind, Opinions
from daibiao.text.documents.volume import Cover, Leaf, Volume

File = tuple[str, bytes]  # its path in the ZIP, and its content
PRINTING_ADVICE = (
    "文件是原大的矢量PDF，字体已嵌入，没有出血；需要包边的，请四周各加5毫米底色。",
    "请用室内写真，覆膜后裱板。不要用户外喷绘，姓名会看不清。",
    "红色是#a3161c，金色是#c8993f。转成CMYK会偏色，请先打小样。",
)
CODE_ADVICE = "二维码请勿改色、缩小；上墙前请用手机扫一次。"


def write_set(scope: Scope, boards: Sequence[Board], size: Size) -> list[File]:
    """Return a home's inspection files: `boards`, record books, checklist.

    Raises PdfUnavailable.
    """
    home, evidence = scope.share.home, gather_evidence(scope, ())
    mask = mask_for_volume(scope, evidence)
    names = [f"{number}-{board.kind.label}.pdf" for number, board in enumerate(boards, 1)]
    files = [
        (f"展板/{name}", board_pdf.write([b], size)) for name, b in zip(names, boards, strict=True)
    ]
    if boards:
        files.append(("展板/制作说明.txt", _printing_note(home, boards, names, size)))
    with filtering_text(lambda: mask):
        inspection = inspect_home(scope)
        files.append(("标准对照表.pdf", pdf.write_register(build_checklist(inspection, scope))))
        files.append(("制度和值班表.docx", docx.write(build_wall_texts(home, scope.today))))
        for number, book in enumerate(BOOKS, 1):
            keys = _keys_of(book, evidence)
            volume, folder = _bind(book, scope, keys), "簿册" if keys else "空白表"
            for ending, write in WRITERS.items():
                files.append((f"{folder}/{number:02}-{book.title}.{ending}", write(volume)))
    return files


def write_book(book: RecordBook, scope: Scope, ending: str) -> bytes:
    """Return one record book with its cover as a file. Raises PdfUnavailable.

    `ending` is the file extension, a key of WRITERS.
    """
    evidence = gather_evidence(scope, ())
    mask = mask_for_volume(scope, evidence)
    with filtering_text(lambda: mask):
        return WRITERS[ending](_bind(book, scope, _keys_of(book, evidence)))


def zip_files(files: Iterable[File]) -> bytes:
    packed = BytesIO()
    with ZipFile(packed, "w", ZIP_DEFLATED) as archive:
        for name, content in files:
            archive.writestr(name, content)
    return packed.getvalue()


def set_name(owner: object, year: int) -> str:
    """Return the file name of the ZIP of inspection files for one home, or for all of a town's."""
    return f"{safe_file_name(f'{owner}{year}年迎检材料')}.zip"


def _keys_of(book: RecordBook, evidence: Sequence[Evidence]) -> frozenset[int]:
    return next(
        proof.keys
        for item_evidence in evidence
        for proof in item_evidence.proofs
        if proof.code == book.slug
    )


def _bind(book: RecordBook, scope: Scope, keys: frozenset[int]) -> Volume:
    table = build_book(book, scope, keys)
    cover = Cover(scope.owner, book.title, f"{scope.year}年度", (scope.township.office,))
    return Volume(table.title, (Leaf(table, book.title),), cover)


def _printing_note(home: Home, boards: Sequence[Board], names: Sequence[str], size: Size) -> bytes:
    """Return the print shop's instructions as UTF-8, with a byte order mark for old Notepad."""
    strip = "×".join(f"{length * size.scale / 10:g}" for length in STRIP_SIZE) + "厘米"
    listed = [
        f"{name}　{strip if board.kind is BoardKind.STRIP else size.label}，"
        f"{board_pdf.count_pages(board)}块"
        for name, board in zip(names, boards, strict=True)
    ]
    has_code = any(isinstance(b.content, Opinions) and b.content.address for b in boards)
    advice = [*PRINTING_ADVICE, *([CODE_ADVICE] if has_code else [])]
    return "\r\n".join([f"{home}展板制作说明", "", *listed, "", *advice, ""]).encode("utf-8-sig")

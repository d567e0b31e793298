"""Draw a home's boards as a vector PDF at full size, or one of them as a picture."""

from base64 import b64encode
from collections.abc import Iterator, Sequence
from dataclasses import asdict, replace
from enum import Enum

from daibiao.lib.qr import drawing
from daibiao.lib.refusal import Refused
from daibiao.lib.text_filter import filter_content
from daibiao.text.documents import roster_layout
from daibiao.text.documents.boards import Board, Deputy, DutyDay, Opinions, Plan, Roster
from daibiao.text.documents.pdf import available_families, render_first_page, typeset
from daibiao.text.documents.pdf_data import Json

TEMPLATE = "board.typ"
STRIP_SIZE = (4320, 380)  # beside boards of 800 × 1200
MAX_NAMES_IN_MONTH = 4
STEPS = (
    ("登记", "记下您反映的事"),
    ("分类", "代表一起商量，看该由谁来办"),
    ("反馈", "把结果告诉您，办不了的说明原因"),
    ("评价", "请您评价办理结果"),
)
ROUTES = (
    ("当场答复", "政策清楚的\n当面说明白"),
    ("村组办理", "就近能办的\n就近办理"),
    ("交镇里办", "交有关单位办理\n或提出代表建议"),
)
SCOPE = "打官司、信访、举报，请到镇司法所、信访接待室。"


class Size(Enum):
    """Width and height in millimetres. A3 is a proof."""

    WALL = (800, 1200)
    SMALL = (600, 900)
    A3 = (297, 420)

    @property
    def label(self) -> str:
        width, height = self.value
        return "A3" if self is Size.A3 else f"{width // 10}×{height // 10}厘米"

    @property
    def scale(self) -> float:
        """Of the drawing, which is made for the largest size."""
        return self.value[1] / Size.WALL.value[1]


SIZES = {"80x120": Size.WALL, "60x90": Size.SMALL, "a3": Size.A3}  # as they are asked for


def write(boards: Sequence[Board], size: Size = Size.WALL) -> bytes:
    """Return one PDF with a page for each board. Raises PdfUnavailable."""
    return typeset(TEMPLATE, _inputs(boards, size))


def preview(board: Board, pixels_per_mm: float = 0.5) -> bytes:
    """Return the first page as a PNG. Raises PdfUnavailable."""
    return render_first_page(TEMPLATE, _inputs([board], Size.WALL), ppi=pixels_per_mm * 25.4)


def is_legible(boards: Sequence[Board], size: Size) -> bool:
    """Whether the names can be read on the wall: a table of deputies needs the largest board."""
    rosters = (board.content for board in boards if isinstance(board.content, Roster))
    return size is not Size.SMALL or all(roster_layout.cards_across(r.deputies) for r in rosters)


def require_legible(boards: Sequence[Board], size: Size) -> None:
    """Raises Refused."""
    if not is_legible(boards, size):
        raise Refused(f"代表较多，{size.label}的字太小，请用{Size.WALL.label}。")


def count_pages(board: Board) -> int:
    """Return how many boards it takes: only a long roster needs several."""
    return len(list(_contents(board)))


def _inputs(boards: Sequence[Board], size: Size) -> dict[str, Json]:
    pages = []
    for board in map(filter_content, boards):
        contents = list(_contents(board))
        for number, content in enumerate(contents, 1):
            part = f"　{number}/{len(contents)}" if len(contents) > 1 else ""
            frame = {"kind": board.kind.value, "title": board.kind.label, "home": board.home}
            pages.append(
                frame | {"issuer": board.issuer, "edition": board.edition + part} | content
            )
    sheet = {"width": size.value[0], "scale": size.scale, "strip": STRIP_SIZE}
    return {"wall": sheet | {"pages": pages, "fonts": available_families()}}


def _contents(board: Board) -> Iterator[dict[str, Json]]:
    """Yield the data of each of the board's pages."""
    content, word = board.content, board.wording
    if isinstance(content, Roster):
        yield from _roster_pages(content)
    elif isinstance(content, Plan):
        months = [_month_cell(month, content.days) for month in range(1, 13)]
        yield asdict(content) | {"months": months}
    elif isinstance(content, Opinions):
        yield {
            "ways": content.ways,
            "code": drawing(content.address) if content.address else "",
            "steps": STEPS,
            "routes": [(word(name), words) for name, words in ROUTES],
            "scope": word(SCOPE),
        }
    else:
        yield asdict(content)


def _roster_pages(roster: Roster) -> Iterator[dict[str, Json]]:
    counts = [asdict(count) for count in roster.counts]
    if across := roster_layout.cards_across(roster.deputies):
        heading = roster.group or "我们的代表"
        cards = [_card(deputy, names_group=not roster.group) for deputy in roster.deputies]
        yield {"counts": counts, "heading": heading, "across": across, "cards": cards}
        return
    pages = roster_layout.lay_out_tables(roster.deputies)
    table = {
        "counts": counts,
        "widths": roster_layout.WIDTHS,
        "header": roster_layout.HEADER_HEIGHT,
        "room": roster_layout.TABLE_HEIGHT,
        "across": len(pages[0]),
        "headings": (
            "联系村" if any(deputy.village for deputy in roster.deputies) else "",
            "户数" if any(deputy.households for deputy in roster.deputies) else "",
        ),
    }
    for columns in pages:
        yield table | {"columns": [asdict(column) for column in columns]}


def _card(deputy: Deputy, *, names_group: bool) -> dict[str, Json]:
    role = f"{deputy.group}{deputy.role}" if names_group and deputy.role else deputy.role
    return asdict(replace(deputy, role=role)) | {"photo": _portrait(deputy.photo)}


def _month_cell(month: int, days: Sequence[DutyDay]) -> tuple[str, str]:
    """Return the cell's heading and names. A month without a day is filled in by hand."""
    own = [day for day in days if day.month == month]
    numbers = "、".join(dict.fromkeys(str(day.day) for day in own)) or "　　"
    names = list(dict.fromkeys(name for day in own for name in day.names))
    who = f"{len(names)}名代表轮值" if len(names) > MAX_NAMES_IN_MONTH else " ".join(names)
    return f"{month}月{numbers}日", who


def _portrait(photo: bytes) -> str:
    """The photo as a drawing that fills its frame: JSON carries no bytes."""
    if not photo:
        return ""
    inside = f"data:image/jpeg;base64,{b64encode(photo).decode()}"
    return (
        '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 100 132">'
        f'<image width="100" height="132" preserveAspectRatio="xMidYMid slice" href="{inside}"/>'
        "</svg>"
    )

"""Wall boards: every word stands on them, legibly and apart from the others, at the right size."""

import re
from collections import Counter
from collections.abc import Callable, Iterator
from html import unescape
from io import BytesIO
from itertools import combinations
from pathlib import Path
from random import Random

import pytest
import segno
from hypothesis import example, given, settings
from hypothesis import strategies as st
from PIL import Image
from pypdf import PdfReader
from pypdf.generic import ContentStream

from daibiao.text.documents.board_pdf import Size, count_pages, is_legible, preview, write
from daibiao.text.documents.boards import (
    Board,
    BoardKind,
    Content,
    Count,
    Deed,
    Deputy,
    DutyDay,
    Opinions,
    Plan,
    PlanLine,
    Roster,
    Rule,
    Rules,
    Strip,
    Work,
)
from daibiao.text.documents.labels import Label, write_labels
from daibiao.text.documents.roster_layout import TABLE_HEIGHT, cards_across, lay_out_tables
from daibiao.text.documents.tests.conftest import program, run

Words = Callable[[bytes], str]
Box = tuple[float, float, float, float, str]
POINTS_PER_MM = 72 / 25.4
SIGNS = "王李张刘陈杨赵黄周吴建国秀兰玉梅志刚海燕柳湾石沟村支部书记合作社"
ADDRESS = "https://jia.example.cn/d/139591a9430215f0/"
_WORD = re.compile(r'xMin="(.+?)" yMin="(.+?)" xMax="(.+?)" yMax="(.+?)">(.*?)</word>')


def a_board(kind: BoardKind, content: Content, home: str = "青山镇柳湾村代表之家") -> Board:
    edition = "2027年11月印制　第12版　编号 100002-4f9a1c"
    return Board(kind=kind, home=home, content=content, issuer="青山镇人大主席团", edition=edition)


def a_roster(*deputies: Deputy) -> Board:
    return a_board(BoardKind.ROSTER, Roster(deputies, (Count("代表", len(deputies), "名"),)))


def plain_deputies(number: int, groups: int = 1) -> list[Deputy]:
    return [
        Deputy(
            name="王建国", mandate="镇人大代表", group=f"第{n * groups // number}组", post="农民"
        )
        for n in range(number)
    ]


def random_wall(number: int, seed: int) -> tuple[list[Board], str]:
    """Return boards with texts of all lengths, and those texts, each of which must be printed."""
    random, written = Random(seed), []  # noqa: S311
    long_share = random.choice((0, 0.1, 0.5))

    def words(usual: int, most: int, least: int = 1) -> str:
        length = random.randint(least, most if random.random() < long_share else usual)
        written.append("".join(random.choices(SIGNS, k=length)))
        return written[-1]

    groups = random.randint(1, 12)
    deputies = [
        Deputy(
            name=words(3, 16, 2),
            mandate=random.choice(("镇人大代表", "省、市、县、镇人大代表")),
            upper=random.choice(("", "", "县代表")),
            group=f"第{n * groups // number + 1}代表小组",
            role=random.choice(("", "", "", "副组长")),
            post=words(8, random.choice((16, 40)), 0),
            village=words(4, 10, 0),
            households=random.randint(0, 120),
            phone=random.choice(("", "", "", "13800001234")),
        )
        for n in range(number)
    ]
    lines = [
        PlanLine("11—12月", words(14, 90), words(4, 20, 0)) for _ in range(random.randint(0, 7))
    ]
    days = [
        DutyDay(month, day, (SIGNS[day] + words(2, 7),))
        for month in range(1, 13)
        for day in range(20, random.randint(20, 24))
    ]
    rules = [
        Rule(words(8, 30), tuple(words(18, 66) for _ in range(random.randint(1, 3))))
        for _ in range(random.randint(1, 6))
    ]
    ways = tuple(("当面说", words(14, 70)) for _ in range(random.randint(2, 3)))
    counts = [
        Count(words(4, 7), random.randint(1, 99999), "人次") for _ in range(random.randint(1, 6))
    ]
    deeds = [Deed(words(12, 80), words(16, 60, 0)) for _ in range(random.randint(0, 4))]
    contents = (
        Roster(tuple(deputies), (Count("代表", number, "名"),)),
        Plan(2027, "全镇2027年活动安排", tuple(lines), tuple(days), words(20, 80, 0)),
        Rules(tuple(rules)),
        Opinions(ways, random.choice(("", ADDRESS))),
        Work(2026, "2026年做了什么", tuple(counts), tuple(deeds)),
        Strip(words(10, 40)),
    )
    home = "青山镇" + "村" * random.choice((7, 36))
    return [a_board(*pair, home) for pair in zip(BoardKind, contents, strict=True)], "".join(
        written
    )


def boxes_by_page(pdf: bytes, folder: Path) -> Iterator[list[Box]]:
    """Yield each page's words in millimetres, without the font's room above and below them."""
    (folder / "wall.pdf").write_bytes(pdf)
    for page in run(program("pdftotext"), "-bbox", folder / "wall.pdf", "-").split("<page ")[1:]:
        boxes = []
        for *edges, word in _WORD.findall(page):
            left, top, right, bottom = (float(edge) / POINTS_PER_MM for edge in edges)
            spare = (bottom - top) * 0.2
            boxes.append((left + 0.5, top + spare, right - 0.5, bottom - spare, unescape(word)))
        yield boxes


def smallest_type(pdf: bytes) -> float:
    sizes = [
        float(operands[1])
        for page in PdfReader(BytesIO(pdf)).pages
        for operands, operator in ContentStream(page.get_contents(), page.pdf).operations
        if operator == b"Tf"
    ]
    return min(sizes) / POINTS_PER_MM


@pytest.mark.slow
@settings(settings.get_profile("slow"))
@given(number=st.integers(1, 160), seed=st.integers(0, 10**6))
@example(number=8, seed=2)
@example(number=18, seed=2)
@example(number=160, seed=5)
def test_no_text_is_cut_off_or_overlaps(
    number: int, seed: int, tmp_path_factory: pytest.TempPathFactory
) -> None:
    boards, written = random_wall(number, seed)
    pdf = write(boards)
    *pages, strip = boxes_by_page(pdf, tmp_path_factory.mktemp("wall"))
    assert len(pages) + 1 == sum(map(count_pages, boards))
    printed = Counter("".join(box[-1] for boxes in (*pages, strip) for box in boxes))
    assert Counter(written) - printed == Counter()
    for boxes in pages:
        assert [
            box for box in boxes if not (box[0] >= 50 and box[2] <= 750 and box[3] < 1190)
        ] == []
        assert [box for box in boxes if 1076 < box[3] < 1140] == []  # on the hills
        assert [
            (a, b)
            for a, b in combinations(boxes, 2)
            if a[0] < b[2] and b[0] < a[2] and a[1] < b[3] and b[1] < a[3]
        ] == []
    assert smallest_type(pdf) > 11.99


@pytest.mark.parametrize(
    ("number", "groups", "across", "columns"),
    [
        (1, 1, 1, []),
        (8, 1, 2, []),
        (18, 2, 3, []),
        (19, 1, 0, [1]),
        (60, 4, 0, [2]),
        (160, 8, 0, [2] * 3),
    ],
)
def test_few_deputies_get_cards_and_many_tables(
    number: int, groups: int, across: int, columns: list[int]
) -> None:
    deputies = plain_deputies(number, groups)
    pages = [] if across else lay_out_tables(deputies)
    assert (cards_across(deputies), list(map(len, pages))) == (across, columns)
    assert all(column.height <= TABLE_HEIGHT for page in pages for column in page)
    assert is_legible([a_roster(*deputies)], Size.SMALL) == bool(across)


@pytest.mark.slow
def test_the_sheet_has_the_size_that_was_asked_for() -> None:
    for size in Size:
        (page,) = PdfReader(BytesIO(write([a_roster(*plain_deputies(3))], size))).pages
        sides = (page.mediabox.width, page.mediabox.height)
        assert tuple(round(side / POINTS_PER_MM) for side in sides) == size.value
        assert not page.images


@pytest.mark.slow
def test_board_escapes_names_and_renders_rare_characters(words_of: Words) -> None:
    names = ("#panic[x] *粗*", "买买提·阿布都热合曼·吐尔逊江", "赟䶮堃")
    made = write([a_roster(Deputy(name=name, mandate="镇人大代表")) for name in names])
    text = "".join(words_of(made).split())
    assert all("".join(name.split()) in text for name in names)


@pytest.mark.slow
def test_a_photo_is_shown_where_there_is_one() -> None:
    photo = BytesIO()
    Image.new("RGB", (30, 40), "blue").save(photo, "JPEG")
    board = a_roster(Deputy(name="王建国", mandate="镇人大代表", photo=photo.getvalue()))
    colours = Image.open(BytesIO(preview(board))).convert("RGB").getcolors(1 << 24) or []
    assert sum(n for n, (r, g, b) in colours if b > 240 and g < 20 and r < 20) > 3_000  # type: ignore[misc]


@pytest.mark.slow
def test_the_rendered_code_has_every_module_of_its_address() -> None:
    board = a_board(BoardKind.OPINIONS, Opinions((("扫码说", "请扫码"),), ADDRESS))
    picture = Image.open(BytesIO(preview(board, 1))).convert("1", dither=Image.Dither.NONE)
    modules = [list(row) for row in segno.make(ADDRESS, error="q").matrix_iter(border=4)]
    middles = [int((at + 0.5) * 212 / len(modules)) for at in range(len(modules))]
    seen = [[int(not picture.getpixel((532 + x, 319 + y))) for x in middles] for y in middles]
    assert seen == modules


@pytest.mark.slow
def test_seven_labels_take_two_sheets(words_of: Words) -> None:
    made = write_labels(
        Label(town="青山镇", home=f"第{n}代表之家", address=f"https://a.cn/d/{n}/")
        for n in range(7)
    )
    assert len(PdfReader(BytesIO(made)).pages) == 2
    assert "第6代表之家" in words_of(made)

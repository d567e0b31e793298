"""Flag the captions of pictures that could not be imported."""

import re
from collections.abc import Iterator, Sequence

from daibiao.papers.reports.uploads.renewing.proposed_edit import TextEdit

CAPTION = re.compile(
    r"^[ \u3000]*图[ \u3000]?[0-9一二三四五六七八九十]{1,2}(?=[ \u3000：:])", re.MULTILINE
)


def caption_edits(template: str, pictures: Sequence[int]) -> Iterator[TextEdit]:
    """Yield an edit that flags each caption (图1 代表接待选民) that has no picture beside it."""
    for match in CAPTION.finditer(template):
        if any(_are_side_by_side(template, place, match.start()) for place in pictures):
            continue
        why = "原来的图没有带过来，请补上图，或者删去这一行"
        yield TextEdit(start=match.start(), end=match.end(), text=match[0], is_open=True, why=why)


def _are_side_by_side(template: str, picture: int, caption: int) -> bool:
    """Whether nothing but other captions stands between picture and caption."""
    between = template[min(picture, caption) : max(picture, caption)]
    lines = [line for line in between.split("\n") if line.strip()]
    return all(map(CAPTION.match, lines))

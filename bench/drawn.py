"""Which characters look alike in print: 闲 and 闭, 曰 and 日, 各 and 名.

    pip install numpy pillow
    python bench/drawn.py FONT…

Draws every common character in each font (Noto Serif CJK and Noto Sans CJK) and lays them over one
another a little out of focus. Writes the nearest of each to `proofreading/words/drawn_alike.txt`.
"""

from __future__ import annotations

import sys
from pathlib import Path

import numpy as np
from PIL import Image, ImageDraw, ImageFilter, ImageFont

HOUSE = Path(__file__).resolve().parent.parent
sys.path.insert(0, str(HOUSE))

from daibiao.proofreading.language.lexicon import rarity  # noqa: E402
from daibiao.proofreading.words import lines  # noqa: E402

SIZE, SEEN, OUT_OF_FOCUS = 64, 24, 2.7
SIMPLIFIED = 2  # of the faces in one file
COMMON, MOST = 3500, 8
HEADING = """# Characters that look like the first one of the line, the nearest first.
# Made by bench/drawn.py from their shapes in print."""


def main() -> None:
    signs = common()
    fonts = [ImageFont.truetype(path, SIZE, index=SIMPLIFIED) for path in sys.argv[1:]]
    near = sum(likeness(signs, font) for font in fonts)
    body = []
    for at, sign in enumerate(signs):
        others = np.argsort(-near[at])[:MOST]
        body.append(f"{sign} {''.join(signs[other] for other in others)}")
    lines = "\n".join([HEADING, *sorted(body)])
    path = HOUSE / "daibiao/proofreading/words/drawn_alike.txt"
    path.write_text(f"{lines}\n", encoding="utf-8")


def likeness(signs: list[str], font: ImageFont.FreeTypeFont) -> np.ndarray:
    """Of each with each, what all characters have in common left out."""
    seen = np.array([drawn(sign, font) for sign in signs])
    seen -= seen.mean(0)
    seen /= np.linalg.norm(seen, axis=1, keepdims=True)
    near = seen @ seen.T
    np.fill_diagonal(near, 0)
    return near


def common() -> list[str]:
    """The characters that stand in the commonest words."""
    often: dict[str, float] = {}
    for word, rare in rarity().items():
        for sign in word:
            often[sign] = often.get(sign, 0.0) + np.exp(-rare)
    typed = {sign for line in lines("same_sound") for sign in line.split(" ")[1:]}
    return sorted(often.keys() & typed, key=lambda sign: -often[sign])[:COMMON]


def drawn(sign: str, font: ImageFont.FreeTypeFont) -> np.ndarray:
    page = Image.new("L", (SIZE + 16, SIZE + 16), 0)
    ImageDraw.Draw(page).text((8, 0), sign, fill=255, font=font)
    blurred = page.filter(ImageFilter.GaussianBlur(OUT_OF_FOCUS))
    return np.asarray(blurred.resize((SEEN, SEEN)), dtype=float).ravel()


if __name__ == "__main__":
    main()

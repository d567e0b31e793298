from __future__ import annotations

from daibiao.documents.glyphs import UNDRAWABLE, missing


def test_a_character_without_a_glyph_is_found_before_printing() -> None:
    assert missing("王建国 李䶮") == []
    assert missing(f"王{UNDRAWABLE}国") == [UNDRAWABLE]

"""Characters that no font of this machine has: on paper they would be empty boxes."""

from __future__ import annotations

from daibiao.documents.pdf import available_families, render_pages, system_fonts

UNDRAWABLE = "\U0010fffd"  # no font draws it: what looks like it is missing too


def missing_glyphs(words: str) -> list[str]:
    """The characters of the words that cannot be printed, each once. Raises NoChineseFont."""
    characters = [character for character in dict.fromkeys(words) if not character.isspace()]
    fonts = available_families(system_fonts())["song"]
    images = render_pages(
        "glyphs.typ", {"glyphs": {"signs": [*characters, UNDRAWABLE], "fonts": fonts}}, ppi=72
    )
    return [
        character
        for character, image in zip(characters, images, strict=False)
        if image == images[-1]
    ]

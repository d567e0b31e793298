"""Convert a draft to and from the flat JSON in which a signed edition stores its text.

An edition's seal covers these bytes, so the format never changes. An unsigned draft is stored as a
tree (`tree.py`).
"""

from collections.abc import Iterable
from typing import Any

from daibiao.papers.reports.drafts.draft import Chip, Draft, DraftInset, Paragraph, Piece
from daibiao.papers.reports.drafts.recipe import ParagraphRecipe


def as_stored(draft: Draft) -> list[dict[str, Any]]:
    return [
        {"kind": paragraph.kind, "pieces": [_dump_piece(piece) for piece in paragraph.pieces]}
        | ({"recipe": paragraph.recipe.as_json()} if paragraph.recipe else {})
        for paragraph in draft.paragraphs
    ]


def _dump_piece(piece: Piece) -> Any:
    if isinstance(piece, str):
        return piece
    if isinstance(piece, DraftInset):
        joins = {"joins": piece.joins} if piece.joins else {}
        return {"picture": piece.key, "width": piece.width, **joins}
    return {"figure": piece.code, "said": piece.text, "per": piece.per}


def from_stored(stored: Iterable[dict[str, Any]]) -> Draft:
    return Draft(
        tuple(
            Paragraph(
                line["kind"],
                tuple(_read_piece(piece) for piece in line["pieces"]),
                _read_recipe(line.get("recipe")),
            )
            for line in stored
        )
    )


def _read_piece(stored: Any) -> Piece:
    if isinstance(stored, str):
        return stored
    if "picture" in stored:
        return DraftInset(stored["picture"], stored["width"], stored.get("joins", ""))
    return Chip(stored["figure"], stored["said"], stored["per"])


def _read_recipe(stored: object = None) -> ParagraphRecipe | None:
    return ParagraphRecipe.model_validate(stored) if stored else None

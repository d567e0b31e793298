"""Schema parts that several endpoints share: year, paging, text fields and errors."""

from __future__ import annotations

from http import HTTPStatus
from typing import Annotated, Any

from ninja import Field, Schema
from ninja.errors import HttpError

from daibiao.ops.parser import FIRST_YEAR, LAST_YEAR

Year = Annotated[int, Field(ge=FIRST_YEAR, le=LAST_YEAR)]


class Paging(Schema):
    """`page` counts from 1."""

    page: int = Field(1, ge=1, le=1_000_000)
    size: int = Field(100, ge=1, le=500)

    @property
    def stretch(self) -> tuple[int, int]:
        return (self.page - 1) * self.size, self.page * self.size


class Open(Schema):
    """A question: whoever sends `mark` back in `confirmed` says that it is right as it stands."""

    code: str
    message: str
    mark: str


class Refusal(Schema):
    """Every answer that says no: a sentence, by field what is wrong with it, what to confirm."""

    error: str
    fields: dict[str, list[str]] = {}
    questions: list[Open] = []


ERROR_RESPONSES: dict[int | frozenset[int], type[Schema]] = {
    frozenset({401, 403, 404, 409, 422}): Refusal,
}


def text_field(longest: int, *, least: int = 0) -> Any:
    """A text without the NUL character, which no database keeps; optional unless `least` is 1."""
    given: dict[str, Any] = {"max_length": longest, "min_length": least, "pattern": "^[^\\x00]*$"}
    return Field(**given) if least else Field("", **given)


Confirmed = Annotated[
    list[Annotated[str, Field(max_length=80)]], Field(max_length=20, default_factory=list)
]


def not_found(sentence: str) -> HttpError:
    return HttpError(HTTPStatus.NOT_FOUND, sentence)

"""The built-in types of paper, each with its outline and required sections, from `forms.toml`."""

import re
import tomllib
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Literal

from pydantic import BaseModel, ConfigDict

from daibiao.core.places.models import Township
from daibiao.figures.catalogue import BY_CODE
from daibiao.papers.reports.drafts.draft import BODY
from daibiao.papers.reports.drafts.recipe import Readership

FIGURES_BY_SECTION = (
    ("代表和小组", ("deputies.persons", "deputies.township", "deputies.women", "groups.count")),
    ("代表之家", ("homes.built", "homes.equipped", "homes.villages_covered", "boards.up")),
    ("会议", ("sessions.held", "sessions.resolutions", "presidium.meetings", "presidium.topics")),
    (
        "监督",
        (
            "special_reports.heard", "special_reports.opinions", "inspections.tours",
            "inspections.studies", "inspections.enforcement", "appraisals.units",
        ),
    ),
    (
        "代表建议",
        ("suggestions.received", "suggestions.assigned", "suggestions.replied",
         "suggestions.concluded"),
    ),
    (
        "学习和活动",
        ("training.sessions", "training.attendances", "activities.held",
         "deputy_reports.deputies"),
    ),
    (
        "联系群众",
        (
            "reception.visitors", "visits.household_visits", "opinions.received",
            "opinions.concluded", "disputes.found", "disputes.settled",
        ),
    ),
    ("民生实事", ("livelihood.chosen", "livelihood.completed")),
    ("经费和补贴", ("funds.appropriated", "funds.spent", "subsidies.payments", "subsidies.amount")),
)  # fmt: skip

TABLE_HEADER = "类别\t项目\t单位\t数量"
# The text of a paper gives another number under nearly the same name.
TABLE_NOTES = {"activities.held": "（含培训、视察调研）"}

Lines = list[dict[str, Any]]


# The statistics table (统计表) for the county: one line per figure, then its maker and reviewer.


def figure_rows(*, only_known: bool = False) -> Iterator[str]:
    """Yield the sentence pattern for each row of the statistics table, the header first.

    A register that was never kept gives "not recorded" (未登记), not 0. With `only_known`, the
    pattern of a statistic that is zero or unknown cannot be filled.
    """
    yield TABLE_HEADER
    for subject, codes in FIGURES_BY_SECTION:
        for figure in (BY_CODE[code] for code in codes):
            name = figure.name.replace("镇人大", "{$place}人大") + TABLE_NOTES.get(figure.code, "")
            name = name.replace("三级", "各级")  # a roster may have two levels, or four
            cell = f"{{cell {figure.code}}}"
            value = f"{{?{figure.code}}}{cell}" if only_known else f"<{cell}|未登记>"
            condition = "{?$congress}" if figure.needs_congress else ""
            if only_known and figure.code == "deputies.persons":  # else it repeats the next row
                condition += "<{?deputies.persons>deputies.township}|{!deputies.township}>"
            yield f"{condition}{subject}\t{name}\t{figure.unit}\t{value}"


# Kinds of paper.


@dataclass(frozen=True)
class RequiredPart:
    """A section that a report must have, detected by the regex `signs`; `why` says who wants it."""

    name: str
    signs: str
    why: str

    def is_in(self, text: str) -> bool:
        return re.search(self.signs, text) is not None


class OutlineLine(BaseModel):
    """One paragraph of an outline: fixed `text`, or topics (`subjects`) to generate sentences on.

    `longer`: one step above the paper's length. `closing`: belongs to no heading. `photo`: the
    event's photographs follow it. `highlights` (their groups) and `directions` are placeholders for
    the paragraphs that `year_plan.py` chooses. `is_of_table`: part of the attached table.
    """

    model_config = ConfigDict(frozen=True, extra="forbid")

    kind: str = BODY
    text: str = ""
    subjects: tuple[str, ...] = ()
    longer: bool = False
    closing: bool = False
    photo: bool = False
    shorter: bool = False
    highlights: tuple[str, ...] = ()
    directions: bool = False
    is_of_table: bool = False


class PaperOutline(BaseModel):
    """A built-in type of paper, with its paragraphs (`lines`) and required sections (`parts`).

    `books` are the registers whose records it can be about; `span` is the period that it always
    covers. A paper that the clerk describes has that line in `about`, and may have a `requirement`.
    `brief` tells a chat model who gets the paper and which parts it has.
    """

    model_config = ConfigDict(frozen=True, extra="forbid")

    slug: str
    name: str
    about: str
    brief: str = ""
    lines: tuple[OutlineLine, ...]
    parts: tuple[RequiredPart, ...]
    scope: Literal["town", "event", "deputy", "county"] = "town"
    books: tuple[str, ...] = ()
    span: Literal["", "half-year", "term"] = ""
    reader: Readership = Readership.FILE
    office: Literal["", "congress", "street"] = ""
    requirement: str = ""

    def is_for(self, town: Township) -> bool:
        """Whether this paper applies to the town's type of office: a congress or a street's."""
        return self.office in {"", "street" if town.is_street else "congress"}

    @property
    def subjects(self) -> list[str]:
        return [key for line in self.lines for key in line.subjects]


def load_forms() -> dict[str, PaperOutline]:
    data = tomllib.loads(Path(__file__).with_name("forms.toml").read_text(encoding="utf-8"))
    sections = data["sections"] | {
        "figures": [{"kind": "row", "text": row} for row in figure_rows()],
        "known_figures": [
            {"kind": "row", "text": row, "is_of_table": True}
            for row in figure_rows(only_known=True)
        ],
    }
    return {
        slug: PaperOutline.model_validate(
            form
            | {
                "slug": slug,
                "lines": [*_expand(form["lines"], sections)],
                "parts": [data["parts"][key] for key in form.get("parts", ())],
            }
        )
        for slug, form in data["forms"].items()
    }


def _expand(lines: Lines, sections: Mapping[str, Lines]) -> Iterator[dict[str, Any]]:
    for line in lines:
        yield from _expand(sections[line["use"]], sections) if "use" in line else [line]


def parts_in(
    slug: str, forms: Mapping[str, PaperOutline], text: str
) -> list[tuple[RequiredPart, bool]]:
    """Return each required section of the paper type `slug`, with whether the text has it."""
    form = forms.get(slug)
    return [(part, part.is_in(text)) for part in form.parts] if form else []

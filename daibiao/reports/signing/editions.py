"""Sign-off blockers, frozen figures, and what has changed since an edition."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import asdict, dataclass
from typing import Any

from daibiao.figures.narrowing import figure_of, require_figure
from daibiao.figures.rows import list_counted_rows
from daibiao.lib.periods import Period
from daibiao.places.models import County, Township
from daibiao.reports.counting import counts_of
from daibiao.reports.drafts.draft import Draft
from daibiao.reports.drafts.review import Review
from daibiao.reports.models import Edition, Report, towns_of
from daibiao.reports.signing.frozen_figures import FrozenFigure, freeze_figure, seal
from daibiao.reports.values import format_value

SEALED_FIELDS = (
    "number",
    "version",
    "name",
    "paragraphs",
    "figures",
    "findings",
    "typed",
    "why",
    "edited_by",
    "signed_by",
)


@dataclass(frozen=True)
class SignOffBlockers:
    """What must be settled before a report can be signed off."""

    open: int  # places without a number, a name or a day
    changed: int  # chips whose figure the registers count otherwise by now
    errors: int  # errors that nobody mended or kept
    proposals: int = 0  # proposed paragraphs that nobody accepted

    def __bool__(self) -> bool:
        return bool(self.open or self.changed or self.errors or self.proposals)


@dataclass(frozen=True)
class Drift:
    """A frozen figure that the registers count otherwise now."""

    figure: FrozenFigure
    now: str


@dataclass(frozen=True)
class FrozenRows:
    """The rows of a frozen figure beside those of today."""

    come: set[int]
    gone: set[int]
    is_corrected: bool


def sign_off_blockers(review: Review) -> SignOffBlockers:
    errors = sum(remark.finding.level == "error" for remark in review.heeded)
    return SignOffBlockers(len(review.open), len(review.changed), errors, len(review.proposals))


def editions_of(report: Report) -> list[Edition]:
    """The newest first; their texts are not read."""
    return list(report.editions.defer("paragraphs", "figures", "findings", "typed"))


def freeze_figures(draft: Draft, place: Township | County, period: Period) -> list[FrozenFigure]:
    """Every figure that the text names, once, with its rows."""
    codes = dict.fromkeys(p.chip.code for p in draft.chips if figure_of(p.chip.code))
    figures = [require_figure(code) for code in codes]
    counted, towns = counts_of(place, period, figures), towns_of(place)
    return [
        freeze_figure(
            code=figure.code,
            name=figure.name,
            unit=figure.unit,
            value=format_value(counted[figure.code].value),
            contributions={row.id: row.gives for row in list_counted_rows(figure, towns, period)},
        )
        for figure in figures
    ]


def frozen_figures_of(edition: Edition) -> list[FrozenFigure]:
    return [FrozenFigure(**figure) for figure in edition.figures]


def find_drifts(edition: Edition) -> list[Drift]:
    """Return the frozen figures whose value has changed, counted in one pass."""
    figures = [figure for figure in frozen_figures_of(edition) if figure_of(figure.code)]
    period = Period(edition.first, edition.last)
    counted = counts_of(
        edition.report.place, period, [require_figure(figure.code) for figure in figures]
    )
    now = {code: format_value(count.value) for code, count in counted.items()}
    return [
        Drift(figure, now[figure.code]) for figure in figures if now[figure.code] != figure.value
    ]


def rows_since(edition: Edition, figure: FrozenFigure) -> FrozenRows:
    """Return the rows added and removed or, if there are none, whether one was corrected."""
    towns = edition.report.towns
    period = Period(edition.first, edition.last)
    gives = {
        row.id: row.gives for row in list_counted_rows(require_figure(figure.code), towns, period)
    }
    keys = figure.keys
    added, removed = set(gives) - keys, keys - set(gives)
    now = freeze_figure(code=figure.code, name="", unit="", value="", contributions=gives)
    return FrozenRows(added, removed, not added and not removed and now.digest != figure.digest)


def is_seal_intact(edition: Edition) -> bool:
    """Whether the edition is still what was sealed."""
    return edition.seal == seal_of(edition)


def seal_of(edition: Edition) -> str:
    days = {"first": edition.first.isoformat(), "last": edition.last.isoformat()}
    return seal({name: getattr(edition, name) for name in SEALED_FIELDS} | days)


def dump_figures(figures: Iterable[FrozenFigure]) -> list[dict[str, Any]]:
    return [asdict(figure) for figure in figures]


def changed_figures(
    before: Sequence[FrozenFigure], after: Sequence[FrozenFigure]
) -> Iterator[tuple[str, str, str, str]]:
    """Name, unit, the value before and the value after; empty where an edition has not got it."""
    old, new = ({figure.code: figure for figure in figures} for figures in (before, after))
    for code, figure in (old | new).items():
        was, now = (side[code].value if code in side else "" for side in (old, new))
        if was != now:
            yield figure.name, figure.unit, was, now

"""Signed editions: what blocks a sign-off, the frozen statistics, and changes since then.

A frozen statistic keeps the rows that it was counted from, so it can be compared with the registers
at any later time.
"""

import json
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import asdict, dataclass, replace
from hashlib import sha256
from typing import Any

from daibiao.core.places.models import County, Township
from daibiao.core.registers.number_reading import unsealed_copy
from daibiao.figures.codes import figure_of, require_figure
from daibiao.figures.measure import KEY_SEPARATOR, Aggregation, Measure
from daibiao.figures.rows import Contribution, counted_by, list_counted_rows
from daibiao.lib.periods import Period
from daibiao.papers.reports.check_results import CheckedSentence
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.models import Edition, towns_of
from daibiao.papers.reports.review.paper_review import PaperReview
from daibiao.papers.reports.totals.counting import chip_counts_of
from daibiao.papers.reports.values import format_value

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


# Frozen figures: each with the rows that it was counted from, under one seal.


@dataclass(frozen=True, kw_only=True)
class FrozenFigure:
    """A statistic's value when a report was signed, with the rows that it was counted from.

    `rows` lists the keys of its rows as ranges (`3-7,12`). `digest` covers each row's contribution,
    so that corrections are detected as well as additions and removals.
    """

    code: str
    name: str
    unit: str
    value: str
    rows: str
    digest: str

    @property
    def keys(self) -> set[int]:
        return set(parse_ranges(self.rows))


def freeze_figure(
    *, code: str, name: str, unit: str, value: str, contributions: Mapping[int, object]
) -> FrozenFigure:
    """Return a statistic as signed, given what each counted row contributes, by the row's key."""
    keys = sorted(contributions)
    lines = "\n".join(f"{key}\t{contributions[key]}" for key in keys)
    return FrozenFigure(
        code=code, name=name, unit=unit, value=value, rows=format_ranges(keys), digest=digest(lines)
    )


def digest(text: str) -> str:
    """Return the text's SHA-256 in hexadecimal."""
    return sha256(text.encode()).hexdigest()


def seal(content: Mapping[str, Any]) -> str:
    """Return the SHA-256 digest of an edition's content as JSON, independent of key order."""
    return digest(json.dumps(content, ensure_ascii=False, sort_keys=True, separators=(",", ":")))


def format_ranges(keys: Iterable[int]) -> str:
    """Format sorted keys as ranges: 3, 4, 5, 9 become `3-5,9`."""
    pairs: list[list[int]] = []
    for key in keys:
        if pairs and key == pairs[-1][1] + 1:
            pairs[-1][1] = key
        else:
            pairs.append([key, key])
    return ",".join(str(a) if a == b else f"{a}-{b}" for a, b in pairs)


def parse_ranges(ranges: str) -> Iterator[int]:
    for key_range in filter(None, ranges.split(",")):
        first, _, last = key_range.partition("-")
        yield from range(int(first), int(last or first) + 1)


# Sign-off blockers, and changes since an edition.


@dataclass(frozen=True)
class SignOffBlockers:
    """The counts of the problems that prevent a sign-off; true if there are any."""

    open: int  # places without a number, a name or a day
    changed: int  # chips whose figure the registers count otherwise by now
    errors: int  # errors that nobody mended or kept
    proposals: int = 0  # proposed paragraphs that nobody accepted

    def __bool__(self) -> bool:
        return bool(self.open or self.changed or self.errors or self.proposals)


@dataclass(frozen=True)
class FigureDrift:
    """A signed statistic with the different value that the registers give `now`."""

    figure: FrozenFigure
    now: str


@dataclass(frozen=True)
class FrozenRows:
    """How a signed statistic's rows changed since: keys added (`come`), `gone`, or a correction."""

    come: set[int]
    gone: set[int]
    is_corrected: bool


def sign_off_blockers(review: PaperReview) -> SignOffBlockers:
    errors = sum(remark.finding.level == "error" for remark in review.heeded)
    errors += len(review.errors)
    return SignOffBlockers(len(review.open), len(review.changed), errors, len(review.proposals))


def freeze_figures(draft: Draft, place: Township | County, period: Period) -> list[FrozenFigure]:
    """Return each statistic that the draft shows, once, with its value and the rows counted."""
    codes = dict.fromkeys(p.chip.code for p in draft.chips if figure_of(p.chip.code))
    figures = [require_figure(code) for code in codes]
    counted, towns = chip_counts_of(place, period, figures), towns_of(place)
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


def with_sentence_facts(
    paragraphs: list[dict[str, Any]], checked: Iterable[CheckedSentence]
) -> list[dict[str, Any]]:
    """Return the stored paragraphs, adding in place each checked sentence and its evidence."""
    for sentence in checked:
        if facts := [{"key": fact.key, "text": fact.text} for fact in sentence.facts]:
            cited = {"text": sentence.text, "facts": facts}
            paragraphs[sentence.paragraph].setdefault("cited", []).append(cited)
    return paragraphs


def signed_sentences(edition: Edition) -> list[dict[str, Any]]:
    """Return the sentences stored with their evidence in an edition; [] for an older release's."""
    return [cited for paragraph in edition.paragraphs for cited in paragraph.get("cited", ())]


def frozen_figures_of(edition: Edition) -> list[FrozenFigure]:
    """Return the edition's signed statistics, with the keys that their rows have today."""
    signed = [FrozenFigure(**figure) for figure in edition.figures]
    if not edition.key_offset:
        return signed
    return [
        replace(figure, rows=format_ranges(sorted(key + edition.key_offset for key in figure.keys)))
        for figure in signed
    ]


def find_drifts(edition: Edition) -> list[FigureDrift]:
    """Return the edition's signed statistics whose value has changed since."""
    figures = [figure for figure in frozen_figures_of(edition) if figure_of(figure.code)]
    period = Period(edition.first, edition.last)
    counted = chip_counts_of(
        edition.report.place, period, [require_figure(figure.code) for figure in figures]
    )
    now = {code: format_value(count.value) for code, count in counted.items()}
    return [
        FigureDrift(figure, now[figure.code])
        for figure in figures
        if now[figure.code] != figure.value
    ]


def rows_since(edition: Edition, figure: FrozenFigure) -> FrozenRows:
    """Return the rows that a signed statistic has gained and lost since the edition.

    If there are none, the result says whether a row was corrected.
    """
    towns = edition.report.towns
    period = Period(edition.first, edition.last)
    definition = require_figure(figure.code)
    gives = {row.id: row.gives for row in list_counted_rows(definition, towns, period)}
    keys = figure.keys
    added, removed = set(gives) - keys, keys - set(gives)
    measure, offset = counted_by(definition).measure, edition.key_offset
    as_signed = {key - offset: _as_signed(given, measure, offset) for key, given in gives.items()}
    now = freeze_figure(code=figure.code, name="", unit="", value="", contributions=as_signed)
    return FrozenRows(added, removed, not added and not removed and now.digest != figure.digest)


def _as_signed(given: Contribution, measure: Measure, offset: int) -> Contribution:
    """Return a row's contribution with its keys as before the town's data was merged in."""
    if not offset or measure.how is Aggregation.SUM:
        return given
    if isinstance(given, int):
        return given - offset if given > offset else given
    if measure.has_several and isinstance(given, str):
        return KEY_SEPARATOR.join(str(int(key) - offset) for key in given.split(KEY_SEPARATOR))
    return given


def is_seal_intact(edition: Edition) -> bool:
    """Whether the edition's content still matches the hash stored when it was signed."""
    # An edition of an earlier release was sealed with the numbers that are now masked.
    return edition.seal == seal_of(edition) or edition.seal == seal_of(unsealed_copy(edition))


def seal_of(edition: Edition) -> str:
    days = {"first": edition.first.isoformat(), "last": edition.last.isoformat()}
    copies = {"copies": edition.copies} if edition.copies else {}  # earlier seals have none
    return seal({name: getattr(edition, name) for name in SEALED_FIELDS} | days | copies)


def dump_figures(figures: Iterable[FrozenFigure]) -> list[dict[str, Any]]:
    return [asdict(figure) for figure in figures]


def changed_figures(
    before: Sequence[FrozenFigure], after: Sequence[FrozenFigure]
) -> Iterator[tuple[str, str, str, str]]:
    """Yield (name, unit, old, new) for each changed statistic; "" where an edition lacks it."""
    old, new = ({figure.code: figure for figure in figures} for figures in (before, after))
    for code, figure in (old | new).items():
        was, now = (side[code].value if code in side else "" for side in (old, new))
        if was != now:
            yield figure.name, figure.unit, was, now

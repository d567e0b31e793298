"""Load the names and the statistics' values that filling or checking one text needs."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from daibiao.core.places.models import ReportYear
from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.comparisons import AGAINST, YEAR_COMPARISONS
from daibiao.figures.count import FigureResult
from daibiao.figures.subjects import SubjectKind
from daibiao.papers.reports.checking.house_style import house_style
from daibiao.papers.reports.drafts.draft import Draft, chip
from daibiao.papers.reports.drafts.evidence.parts import all_named_parts
from daibiao.papers.reports.drafts.from_earlier import NONE_LISTED
from daibiao.papers.reports.drafts.signed_text import from_stored
from daibiao.papers.reports.facts.counted_values import ConfirmedCodes, CountedValues
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts, is_prose
from daibiao.papers.reports.facts.town_setting import town_setting
from daibiao.papers.reports.models import Edition
from daibiao.papers.reports.reader.binding import NumberBinding
from daibiao.papers.reports.reader.paper import codes_to_count, name_figures
from daibiao.papers.reports.reader.phrases import phrases_of
from daibiao.papers.reports.reader.setting import TownSetting
from daibiao.papers.reports.uploads.renewing.names import HOMES_FIGURE, KnownNames
from daibiao.papers.reports.uploads.renewing.report_context import ReportContext, last_years_code
from daibiao.papers.reports.values import format_value
from daibiao.text.proofreading.facts import HouseStyle
from daibiao.text.prose.document import parse
from daibiao.text.prose.normalization.tidy import tidy_text


def load_context(
    facts: ReportFacts,
    year: int,
    codes: Iterable[str] = (),
    text: str = "",
    *,
    is_past: bool = False,
) -> ReportContext:
    """Load the names and totals needed to fill `text`, and the values of the statistics `codes`.

    `codes` may name filtered statistics, sums and lists too. A county's are those of all its towns
    together, and are not narrowed to a village or person in the text. `is_past` means that the text
    is an earlier year's.
    """
    scope = facts.scope
    setting = town_setting(scope, facts.town_names if text else {}, text, is_past=is_past)
    text = tidy_text(text).text
    bindings = name_figures(text, setting)
    asked = _asked_in(setting.normalize(text), setting, bindings)
    proofs = filter(None, map(last_years_code, bindings)) if is_past else ()
    return replace(
        count_context(facts, year, setting, [*codes, *asked, *proofs]),
        bindings={text: bindings},
        last_year=_last_years_text(scope, year),
        style=house_style(scope.town) if scope.town else HouseStyle(),
    )


def load_chip_context(
    draft: Draft, facts: ReportFacts, year: int, codes: Iterable[str] = ()
) -> ReportContext:
    """Load the current values of the draft's live values (chips), and of the statistics `codes`."""
    named = [*(placed.chip.code for placed in draft.chips), *codes]
    counted = load_context(facts, year, named)
    return replace(
        counted,
        lists={**counted.lists, **facts.current_words(named)},
        prose=frozenset(code for code in named if is_prose(code) and not facts.cites_total(code)),
    )


def count_context(
    facts: ReportFacts, year: int, setting: TownSetting, codes: Iterable[str]
) -> ReportContext:
    """Count the statistics `codes`, and return them with the town's names."""
    scope = facts.scope
    values = CountedValues(facts, [HOMES_FIGURE, *_countable_codes([*codes], scope, year)])
    homes = values.counts[HOMES_FIGURE].value
    is_of_a_home = scope.subject is not None and scope.subject.kind is SubjectKind.HOME
    known = KnownNames(
        town=scope.place.name,
        above=scope.places_above,
        # In a paper on one home, XX代表之家 is that home and not the first of the town's.
        homes=homes if isinstance(homes, list) and not is_of_a_home else (),
        sittings=setting.sittings,
    )
    parts = (counted for code, counted in values.counts.items() if code not in BY_CODE)
    return ReportContext(
        known=known,
        year=year,
        cut_off=scope.period.last,
        values=values,
        lists={part.figure.code: listed(part) for part in parts if part.figure.read},
        confirmed=ConfirmedCodes(values),
        town=setting,
    )


def _countable_codes(codes: Sequence[str], scope: ReportScope, year: int) -> Sequence[str]:
    """Return the codes, without comparisons with last year if none of the towns has that year."""
    comparisons = {code for code in codes if code.partition(AGAINST)[2] in YEAR_COMPARISONS}
    last_years = ReportYear.objects.filter(township__in=scope.towns, year=year - 1)
    if comparisons and not last_years.exists():
        return [code for code in codes if code not in comparisons]
    return codes


def _asked_in(text: str, town: TownSetting, bindings: Sequence[NumberBinding]) -> Iterator[str]:
    """Yield the codes of the statistics to count for a text: identified, suggested and filtered."""
    yield from codes_to_count(bindings)
    if text and town.remembered:
        for phrase in phrases_of(text, parse(text).slots):
            yield from town.remembered.get(phrase, ())
    yield from all_named_parts(text, town.names)


def listed(figure: FigureResult) -> str:
    """Return a statistic that is a list of names or days as text; NONE_LISTED if it is empty."""
    return chip(figure.figure.code, format_value(figure.value)).text or NONE_LISTED


def _last_years_text(scope: ReportScope, year: int) -> str:
    """Return the text of last year's report as it was signed last; "" if there is none."""
    owner = {"report__township" if scope.town else "report__county": scope.place}
    same_subject = {"report__book": scope.register_slug, "report__row": scope.row}
    signed = Edition.objects.filter(**owner, **same_subject, report__year=year - 1)
    stored = signed.order_by("-signed_at").values_list("paragraphs", flat=True).first()
    return from_stored(stored).text if stored else ""

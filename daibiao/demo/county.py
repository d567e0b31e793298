"""Generate the demo county: 青山镇 in full and its smaller neighbours, over several years."""

from __future__ import annotations

from collections.abc import Callable, Collection
from dataclasses import dataclass
from datetime import date
from random import Random

from django.db import transaction

from daibiao.demo import words
from daibiao.demo.accounts import tell_accounts
from daibiao.demo.activities import tell_activities
from daibiao.demo.campaigns import tell_budget, tell_campaigns, tell_received
from daibiao.demo.congress import tell_congress
from daibiao.demo.days import WRITTEN, told_on
from daibiao.demo.deputies import tell_deputies
from daibiao.demo.dossier import tell_awards, tell_objections
from daibiao.demo.due import tell_announced, tell_terms, tell_what_was_left
from daibiao.demo.elections import tell_election
from daibiao.demo.handling import tell_handling
from daibiao.demo.homes import tell_boards, tell_equipment, tell_receptions
from daibiao.demo.households import tell_household_year, tell_households
from daibiao.demo.industries import tell_leaders, tell_village_plans
from daibiao.demo.matters import tell_disputes, tell_opinions, tell_suggestions
from daibiao.demo.money import tell_money
from daibiao.demo.neighbours import HABITS, USUAL, scale_of, size_of
from daibiao.demo.notices import tell_notices
from daibiao.demo.papers import tell_papers
from daibiao.demo.photos import tell_photos
from daibiao.demo.places import tell_places
from daibiao.demo.plans import plan_next_year, tell_plan
from daibiao.demo.published import tell_published
from daibiao.demo.reminders import tell_reminders
from daibiao.demo.reports import tell_report
from daibiao.demo.rules import tell_rules
from daibiao.demo.scale import Scale, Size
from daibiao.demo.sealed import tell_sealed, tell_sticks
from daibiao.demo.slips import tell_slips
from daibiao.demo.supervision import tell_supervision
from daibiao.demo.tale import Tale
from daibiao.demo.walls import tell_walls
from daibiao.households.models import Pairing
from daibiao.places.actions import found_county, found_township
from daibiao.places.models import County, Township, TownshipKind
from daibiao.registers.author import Author

YEAR = WRITTEN.year
MOST_TOWNS = 1 + len(words.TOWNS)
MOST_YEARS = 4
EARLIER_YEAR_FACTOR = 0.85  # a year's volume relative to the following year


@dataclass(frozen=True, kw_only=True)
class WishedCounty:
    """The size, random seed and end date of the county to generate."""

    towns: int = 15
    years: int = 2
    seed: int = 1
    as_of: date = WRITTEN  # the day on which the story ends


@transaction.atomic
def tell(wish: WishedCounty, say: Callable[[str], object] = str) -> None:
    """Write the whole county, or nothing. `say` gets the name of each town that is done."""
    with told_on(wish.as_of):
        _create_county(wish, say)


def _create_county(options: WishedCounty, on_progress: Callable[[str], object]) -> None:
    by = Author.operator()
    county = found_county(county=County(name=words.COUNTY, city=words.CITY), by=by)
    names = ((words.STORY_TOWN, words.STORY_CODE), *words.TOWNS)[: options.towns]
    for name, code in names:
        random = Random(f"{options.seed}-{code}")  # noqa: S311 - a story, not a secret
        is_story = code == words.STORY_CODE
        size = Size() if is_story else size_of(random)
        town = Township(
            county=county,
            code=code,
            name=name,
            kind=TownshipKind.TOWN if name.endswith("镇") else TownshipKind.TOWNSHIP,
            population=size.population,
        )
        found_township(township=town, villages=words.VILLAGES[: size.villages], by=by)
        habits = HABITS.get(code, USUAL)
        tale = Tale(town=town, size=size, random=random, by=by, is_punctual=habits.is_punctual)
        scale = Scale() if is_story else scale_of(random)
        years = habits.years(range(YEAR - options.years + 1, YEAR + 1))
        populate_town(tale, years, scale, habits.unkept)
        if is_story:
            _add_showcase(tale)
        on_progress(f"{name}（{code}）")
    tell_accounts(by=by)
    add_county_exchanges(county)
    tell_reminders(Township.objects.get(code=words.STORY_CODE), YEAR, by=by)


def _add_showcase(tale: Tale) -> None:
    """Add what only the story town has."""
    tell_slips(tale)
    tell_handling(tale, YEAR)
    tell_published(tale, YEAR)
    plan_next_year(tale, YEAR)
    tell_report(tale, YEAR)
    tell_photos(tale, YEAR)
    tell_sealed(tale, YEAR)
    tell_election(tale, YEAR)


def add_county_exchanges(county: County) -> None:
    """Create the county's notices and rules, and the packages that towns sent by USB stick."""
    tell_notices(county)
    tell_rules(county, YEAR)
    tell_sticks(county, YEAR)


def populate_town(tale: Tale, years: range, scale: Scale, unkept: Collection[str]) -> None:
    """Create a town's records. The registers in `unkept` stay empty in the last year."""
    tell_places(tale, years)
    tell_deputies(tale, years)
    tell_equipment(tale)
    tell_terms(tale)
    tell_campaigns(tale, years[0])
    pairings = tell_households(tale, scale)
    *earlier, last = years
    for year in earlier:
        populate_year(tale, year, scale.times(EARLIER_YEAR_FACTOR ** (last - year)), pairings)
    populate_year(tale, last, scale, pairings, unkept)
    tell_village_plans(tale, last)
    tell_walls(tale, last)
    tell_what_was_left(tale, last)
    tell_announced(tale, last)
    tell_objections(tale, last)


def populate_year(
    tale: Tale, year: int, scale: Scale, pairings: list[Pairing], unkept: Collection[str] = ()
) -> None:
    tell_congress(tale, year, scale)
    tell_activities(tale, year, scale)
    tell_receptions(tale, tell_opinions(tale, year, scale))
    tell_suggestions(tale, year, scale)
    if "disputes" not in unkept:
        tell_disputes(tale, year, scale)
    if "supervision" not in unkept:
        tell_supervision(tale, year, scale)
    tell_household_year(tale, year, scale, pairings)
    tell_boards(tale, year)
    if "money" not in unkept:
        tell_money(tale, year)
        tell_budget(tale, year)
    tell_plan(tale, year, scale)
    tell_awards(tale, year)
    tell_leaders(tale, year)
    tell_papers(tale, year)
    tell_received(tale, year)

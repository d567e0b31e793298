"""Figures that a release computed wrongly, by year, with the correct values.

These were corrected too, but come out the same on the releases' samples:

- livelihood.chosen, .budget, .completed and .completion_rate counted a project in the year of its
  collection, so a vote in January changed the year before. They take the day of the vote.
- livelihood.candidates counted those who await next year's vote, and missed them in that year.
- groups.leaders and .vice_leaders counted people whose mandate had ended.
- groups.members and .ungrouped took a member who was only marked as gone for no member on any day.
  The upgrade gives such a membership the end of the mandate.
- elections.elected and the figures of the elected and of turnout counted a further round that was
  held after the period.
- households.linked, and the other figures of that list, counted a household in the years before its
  first pairing.
- appraisals.units counted a unit again when it was rated a second time.
"""

from typing import Any

FIRST_RELEASE = "aa7cecc"

# An opinion whose speaker was not satisfied is handled anew: until that has a result it is in hand,
# not concluded.
IN_REWORK = {
    "opinions.closed": 84,
    "opinions.open": 28,
    "opinions.concluded": 168,
    "opinions.conclusion_rate": 83.6,
    "opinions.told_back": 95,
    "opinions.resulted": 99,
    "opinions.dissatisfied": 11,
}
CORRECTED = {
    # who left the group in 2025 was no member of it in 2024: the past had changed with the present
    ("2024", "groups.members"): 69,
    ("2024", "groups.ungrouped"): 2,
    **{("2025", code): value for code, value in IN_REWORK.items()},
}
# One deputy with households left in each year of the samples, and was still counted.
CORRECTED |= {("2024", "households.deputies"): 64, ("2025", "households.deputies"): 63}
CORRECTED_SINCE_FIRST = {("2025", "households.deputies"): 64, ("2026", "households.deputies"): 63}

# By figure and the value that a release gave, since the samples hold these records in other years.
CORRECTED_VALUES: dict[str, dict[float, float]] = {
    # Those of an event's 应到 who have no mark are counted.
    "attendance.due": {594: 602, 569: 589, 587: 610},
    "attendance.rate": {96.6: 95.3, 95.3: 92.0, 95.4: 91.8},
}
# The year of each release's sample in which an opinion is under rework; it counts as a complaint.
# The releases from 54636be on counted it so already.
YEARS_WITH_REWORK = {FIRST_RELEASE: "2025", "54636be": None, "412cbac": None}
USUAL_YEAR_WITH_REWORK = "2026"


def expected_figures(release: str, released: dict[str, Any]) -> dict[str, Any]:
    """Return the values by code that are due today, given a release's output of `figures`."""
    corrected = CORRECTED if release == FIRST_RELEASE else CORRECTED_SINCE_FIRST
    year = str(released["year"])
    expected = {
        figure["code"]: corrected.get((year, figure["code"]), figure["value"])
        for figure in released["figures"]
    }
    for code in CORRECTED_VALUES.keys() & expected.keys():
        expected[code] = CORRECTED_VALUES[code].get(expected[code], expected[code])
    if year == YEARS_WITH_REWORK.get(release, USUAL_YEAR_WITH_REWORK):
        expected["opinions.dissatisfied"] += 1
    return expected

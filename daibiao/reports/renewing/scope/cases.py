"""The table of cases in which a number is not the figure that its own words match.

The classifier does not judge blanks (XX次), so its doubt cannot take the place of a case.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import NamedTuple

from daibiao.reports.renewing.matching.result import Binding
from daibiao.reports.renewing.scope import (
    comments,
    deputies,
    occasions,
    other_figures,
    own_activities,
    parts,
    places,
    qualifiers,
    remarks,
    sessions,
    steps,
    wordings,
)
from daibiao.reports.renewing.scope.position import NumberInPlace
from daibiao.reports.renewing.scope.qualifiers import behind_a_whole, qualified_by


class Case(NamedTuple):
    """`reports/tests/scope_cases.txt` has an example under each `name`."""

    name: str
    judge: Callable[[NumberInPlace], Binding | None]


CASES = (
    # A neighbour or an occasion points to another figure.
    Case("one kind of inspection", occasions.rebind_inspection_kind),
    Case("at another meeting", occasions.reject_other_meeting),
    Case("raised during other work", occasions.resolve_after_occasion),
    Case("raised at an uncounted occasion", occasions.reject_after_uncounted_occasion),
    Case("at the session", sessions.resolve_in_session),
    Case("between sessions", sessions.rebind_intersession),
    Case("including between sessions", sessions.resolve_including_intersession),
    Case("one of two sessions", sessions.resolve_single_session),
    Case("chosen projects", other_figures.rebind_chosen_projects),
    Case("proposals for projects", other_figures.rebind_project_proposals),
    Case("handled by a unit", other_figures.rebind_unit_assignments),
    Case("assigned suggestions", other_figures.rebind_assigned),
    Case("suggestions or opinions", other_figures.reject_possible_suggestions),
    Case("suggestions in 条", other_figures.rebind_deputy_suggestions),
    Case("courses for deputies", other_figures.rebind_deputy_attendance),
    Case("up to a month", other_figures.reject_month_to_date),
    Case("rating of deputies", other_figures.reject_deputy_rating),
    Case("level of deputies", deputies.resolve_deputy_level),
    Case("heard at receptions", places.resolve_reception_opinions),
    Case("carried over", parts.resolve_carried_over),
    Case("with deputies", parts.reject_deputy_participation),
    Case("homes or villages", places.resolve_homes_or_villages),
    Case("opinions in 件", other_figures.reject_opinions_in_jian),
    # The sentence counts a part, or work that no register has.
    Case("counted apart", places.reject_split_counts),
    Case("of the new homes", places.reject_new_homes_only),
    Case("rest of last year's", parts.reject_rest_of_last_years),
    Case("unknown verb", parts.reject_unknown_verb),
    Case("by a leader", parts.reject_after_leader),
    Case("by one person", parts.reject_one_person),
    Case("people visited", deputies.reject_people_visited),
    Case("trait of some deputies", deputies.reject_trait_of_subset),
    Case("by some deputies", parts.reject_after_deputy_subset),
    Case("of the part before", parts.reject_after_part),
    Case("of the remainder", parts.reject_outcome_of_remainder),
    Case("rate of a chosen few", parts.reject_rate_of_chosen_few),
    Case("at the same place", places.reject_shared_place),
    Case("under the same verb", deputies.reject_shared_verb),
    Case("at one place", places.reject_after_opening_place),
    Case("closing summary", places.reject_closing_summary),
    Case("several funders", wordings.SEVERAL_FUNDERS),
    Case("invited deputies", wordings.INVITED_DEPUTIES),
    Case("deputies with a reason", wordings.DEPUTIES_WITH_A_REASON),
    Case("stationed deputies", wordings.STATIONED_DEPUTIES),
    Case("two levels", wordings.TWO_LEVELS),
    Case("raised by the presidium", wordings.RAISED_BY_THE_PRESIDIUM),
    Case("reports by level", wordings.REPORTS_BY_LEVEL),
    Case("several matters", wordings.SEVERAL_MATTERS),
    Case("those just named", wordings.THOSE_JUST_NAMED),
    Case("some of the meetings", wordings.SOME_OF_THE_MEETINGS),
    Case("disputes as found", wordings.DISPUTES_AS_FOUND),
    Case("other topics", wordings.OTHER_TOPICS),
    Case("others' courses", wordings.OTHERS_COURSES),
    Case("done or under way", wordings.DONE_OR_UNDER_WAY),
    Case("all households", wordings.ALL_HOUSEHOLDS),
    Case("government's tasks", wordings.GOVERNMENTS_TASKS),
    Case("one office", wordings.ONE_OFFICE),
    Case("mediated or settled", wordings.MEDIATED_OR_SETTLED),
    Case("raised in debate", wordings.RAISED_IN_DEBATE),
    Case("proposed alone", wordings.PROPOSED_ALONE),
    Case("the foremost", wordings.THE_FOREMOST),
    Case("one example", wordings.ONE_EXAMPLE),
    Case("those activities", wordings.THOSE_ACTIVITIES),
    Case("settled by deputies", wordings.SETTLED_BY_DEPUTIES),
    Case("matters inspected", wordings.MATTERS_INSPECTED),
    Case("of the poor", wordings.OF_THE_POOR),
    Case("each group", wordings.EACH_GROUP),
    Case("homes with a cost", wordings.HOMES_WITH_A_COST),
    Case("other ratings", wordings.OTHER_RATINGS),
    Case("decision on one matter", wordings.DECISION_ON_ONE_MATTER),
    Case("received at forums", wordings.RECEIVED_AT_FORUMS),
    Case("required", wordings.REQUIRED),
    Case("enlarged meetings", wordings.ENLARGED_MEETINGS),
    Case("proposed at activities", wordings.PROPOSED_AT_ACTIVITIES),
    Case("what it costs", wordings.WHAT_IT_COSTS),
    Case("average", other_figures.reject_fractional_count),
    Case("of a campaign", parts.reject_after_campaign),
    Case("of named work", parts.reject_named_work),
    Case("some of them", parts.reject_some_of_them),
    Case("places with a home", wordings.PLACES_WITH_A_HOME),
    Case("step of a part", steps.reject_step_of_part),
    Case("step of one kind", steps.reject_step_of_one_kind),
    # The sentence says that the number is counted on another basis.
    Case("own activities", own_activities.resolve_own_activities),
    Case("exclusion", qualified_by(qualifiers.find_exclusion)),
    Case("exception", qualified_by(qualifiers.find_exception)),
    Case("addition", qualified_by(qualifiers.find_addition)),
    Case("one field", qualified_by(qualifiers.find_one_field)),
    Case("estimate", qualified_by(qualifiers.find_estimate)),
    Case("sifted", qualified_by(qualifiers.find_sifting)),
    Case("from an earlier year", qualified_by(qualifiers.find_earlier_origin)),
    Case("remark", qualified_by(qualifiers.find_limiting_remark)),
    Case("note", qualified_by(behind_a_whole(remarks.find_note))),
    Case("credited to a part", qualified_by(behind_a_whole(remarks.find_attribution))),
    Case("comment", qualified_by(behind_a_whole(comments.find_number_comment))),
    Case("cut-off date", qualified_by(behind_a_whole(qualifiers.find_cut_off))),
    Case("of each", qualifiers.reject_count_of_each),
    Case("supposed", qualifiers.reject_supposed),
    Case("usually", wordings.USUALLY),
    Case("added later", wordings.ADDED_LATER),
    Case("still to do", wordings.STILL_TO_DO),
    Case("one project", wordings.ONE_PROJECT),
    Case("one time", wordings.ONE_TIME),
    Case("formerly", wordings.FORMERLY),
    Case("a few", wordings.A_FEW),
    Case("singled out", qualifiers.reject_singled_out),
    Case("of the sentence before", qualifiers.reject_of_sentence_before),
    # Last, because the classifier may lift these doubts, and they must not hide a firmer one.
    Case("step of a doubted number", steps.reject_step_of_doubted),
    Case("problems of suggestions", wordings.PROBLEMS_OF_SUGGESTIONS),
    Case("unclear step", steps.reject_unclear_step),
)

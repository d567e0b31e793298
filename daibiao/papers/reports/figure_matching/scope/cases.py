"""The tables of cases in which a number is not the figure that its own words match."""

from __future__ import annotations

from daibiao.papers.reports.figure_matching.scope import (
    comments,
    dependents,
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
)
from daibiao.papers.reports.figure_matching.scope.position import Case
from daibiao.papers.reports.figure_matching.scope.qualifiers import behind_a_whole, qualified_by
from daibiao.papers.reports.figure_matching.scope.wordings import worded_cases

# A number that these reject is of something else, so no later number or case builds on it.
DEPENDENT_CASES = (
    Case("kind named earlier", dependents.narrow_to_earlier_kind),
    Case("after a full stop", dependents.resolve_after_full_stop),
    Case("of an unknown event", dependents.reject_of_unknown_event),
    Case("of an open number", dependents.reject_after_open_number),
)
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
    *worded_cases(),
    Case("average", other_figures.reject_fractional_count),
    Case("of a campaign", parts.reject_after_campaign),
    Case("of named work", parts.reject_named_work),
    Case("some of them", parts.reject_some_of_them),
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
    *qualifiers.CUES,
    # Last, so that these doubts hide no firmer objection.
    Case("step of a doubted number", steps.reject_step_of_doubted),
    Case("problems of suggestions", other_figures.reject_problems_of_suggestions),
    Case("unclear step", steps.reject_unclear_step),
)

"""Score the check of a text on a seeded part of the changes of `tools.evaluate.speeches`."""

from collections.abc import Iterator

from daibiao.papers.reports.check_results import ProblemLevel
from tools.evaluate.scores.share import Share
from tools.evaluate.speeches.samples import DEVELOPED_ON, in_their_towns, trial_of

SHARE_OF_CHANGES = 0.15


def measure() -> Iterator[Share]:
    with in_their_towns():
        trials = [*map(trial_of, DEVELOPED_ON)]
        for has_marks, way in ((True, "with marks"), (False, "without marks")):
            true = [one for trial in trials for one in trial.check_true(has_marks=has_marks)]
            for level, bound in ((ProblemLevel.ERROR, 0.0), (ProblemLevel.LOOK, 0.08)):
                alarms = [(one.text, one.problems) for one in true if one.level is level]
                name = f"true sentences {way}, {level}"
                yield Share(name, len(alarms), len(true), at_most=bound, details=alarms)
            outcomes = [
                outcome
                for trial in trials
                for outcome in trial.check_changes(has_marks=has_marks, share=SHARE_OF_CHANGES)
            ]
            missed = [outcome for outcome in outcomes if not outcome.is_shown]
            name, shown = f"changed values {way}, shown", len(outcomes) - len(missed)
            yield Share(name, shown, len(outcomes), at_least=0.95, min_cases=120, details=missed)

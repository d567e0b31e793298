"""Measure the check of a text on true speeches, with each value changed in turn.

    python -m tools.evaluate.speeches [NAME ...] [--share 0.2] [--show]

A change is shown if its sentence gets a problem, or a value that is not compared, which the true
sentence does not have.
"""

import argparse
from collections import Counter

from tests.support.standalone import FOLDER
from daibiao.papers.reports.check_results import ProblemLevel
from tests.clock import DEFAULT_DAY, clock_on
from tools.evaluate.speeches.samples import DEVELOPED_ON, SET_ASIDE, in_their_towns, trial_of
from tools.evaluate.speeches.trial import Outcome, Trial


def main() -> None:
    names = (*DEVELOPED_ON, *SET_ASIDE)
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("names", nargs="*", default=names, metavar="NAME", help=", ".join(names))
    parser.add_argument("--share", type=float, default=1.0, help="try this part of the changes")
    parser.add_argument("--show", action="store_true", help="list each alarm and each miss")
    args = parser.parse_args()
    if unknown := set(args.names).difference(names):
        parser.error(f"no such speech: {', '.join(sorted(unknown))}")
    outcomes: list[Outcome] = []
    print(f"{'':26}true text       changed values")
    print(f"{'':19}marks  errors  looks   tried  shown  as errors")
    with FOLDER, clock_on(DEFAULT_DAY), in_their_towns():
        for name in args.names:
            trial = trial_of(name)
            for has_marks in (True, False):
                outcomes += _measure(name, trial, args, has_marks=has_marks)
    tried = Counter((one.change.kind, one.change.way) for one in outcomes)
    shown = Counter((one.change.kind, one.change.way) for one in outcomes if one.is_shown)
    for kind, way in sorted(tried):
        print(f"{kind:8}{way:24}{shown[kind, way]:5} of {tried[kind, way]} shown")


def _measure(
    name: str, trial: Trial, args: argparse.Namespace, *, has_marks: bool
) -> list[Outcome]:
    true = trial.check_true(has_marks=has_marks)
    errors, looks = (sum(sentence.level is level for sentence in true) for level in ProblemLevel)
    outcomes = [*trial.check_changes(has_marks=has_marks, share=args.share)]
    shown, wrong = sum(o.is_shown for o in outcomes), sum(o.is_error for o in outcomes)
    marks = "yes" if has_marks else "no"
    print(f"{name:19}{marks:5}{errors:8}{looks:7}{len(outcomes):8}{shown:7}{wrong:11}", flush=True)
    if args.show:
        for sentence in true:
            for problem in sentence.problems:
                print(f"    {problem.level:7}{sentence.text}  {problem.message}")
        for outcome in outcomes:
            if not outcome.is_shown:
                print(f"    missed {outcome.change.words} in {outcome.text}")
    return outcomes


if __name__ == "__main__":
    main()

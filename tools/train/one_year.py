"""Train the classifier of sentences and clauses that apply to one year only.

    script/generate weights

Logistic regressions over `one_year.tsv` and `taught/one_year_words.txt` in `tests/samples/reading`;
the weights are written to `reports/uploads/renewing`. `tools/evaluate/scores/renewal.py` measures
them on other reports.
"""

import re
from collections.abc import Iterable, Iterator
from pathlib import Path

from sklearn.feature_extraction.text import CountVectorizer
from sklearn.linear_model import LogisticRegression

from daibiao.papers.reports.uploads.renewing.one_year import (
    CLAUSE,
    CLAUSE_WEIGHTS,
    TENTHS,
    WEIGHTS,
    text_features,
)

ROOT = Path(__file__).resolve().parents[2]


SAMPLES = ROOT / "tests" / "samples" / "reading"
HEAD = "# What speaks for a {} of one year alone, in tenths. Made by tools/train/one_year.py\n"
_LABELLED = re.compile("⟦[^⟧]*⟧")


def main() -> None:
    rows = (row.split("\t") for row in _lines("one_year.tsv"))
    learn(WEIGHTS, "sentence", ((text, kind == "one") for kind, text in rows))
    sentences = _lines("taught/one_year_words.txt")
    learn(CLAUSE_WEIGHTS, "clause", (told for sentence in sentences for told in clauses(sentence)))


def clauses(labelled: str) -> Iterator[tuple[str, bool]]:
    """Beside a labelled clause only those with a number are taught: a story has few labels."""
    spans = [
        (match.start() - 2 * n, match.end() - 2 * n - 2)
        for n, match in enumerate(_LABELLED.finditer(labelled))
    ]
    for clause in CLAUSE.finditer(re.sub("[⟦⟧]", "", labelled)):
        is_one = any(start < clause.end() and clause.start() < end for start, end in spans)
        if is_one or not spans or "0" in clause[0]:
            yield clause[0], is_one


def learn(path: Path, what: str, told: Iterable[tuple[str, bool]]) -> None:
    texts, answers = zip(*told, strict=True)
    columns = CountVectorizer(analyzer=text_features, min_df=3)
    model = LogisticRegression(C=0.3, solver="liblinear", fit_intercept=False, random_state=0)
    model.fit(columns.fit_transform(texts), answers)
    tenths = (round(weight * TENTHS) for weight in model.coef_[0])
    weights = zip(columns.get_feature_names_out(), tenths, strict=True)
    lines = (f"{clue} {weight}\n" for clue, weight in weights if weight)
    path.write_text(HEAD.format(what) + "".join(lines), encoding="utf-8")


def _lines(name: str) -> list[str]:
    return (SAMPLES / name).read_text("utf-8").splitlines()


if __name__ == "__main__":
    main()

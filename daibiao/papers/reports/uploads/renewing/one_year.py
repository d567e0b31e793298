"""Classify sentences and clauses as specific to one year, by character unigrams and bigrams.

No list can name every project, place and incident. `tools/train/one_year.py` fits the weights; they
only ever put a question to the clerk.
"""

import re
from collections.abc import Callable
from functools import cache
from operator import add
from pathlib import Path

from daibiao.lib.date_tokens import MONTH, RANGE_MARK
from daibiao.lib.excerpts import excerpt
from daibiao.lib.lazy_regex import lazy_re

WEIGHTS = Path(__file__).with_name("one_year.txt")
CLAUSE_WEIGHTS = Path(__file__).with_name("one_year_clauses.txt")
# logarithms of the odds; a sentence without a new number was weighed as a whole before
SENTENCE_THRESHOLD = 0.5
COUNTED_CLAUSE_THRESHOLD = 0.2
PLAIN_CLAUSE_THRESHOLD = 1.0
CONTINUATION_THRESHOLD = -1.5  # a story goes on, and its later sentences name less
TENTHS = 10
LENGTH_BUCKET = 10
CLASSIFIER_CUE = "像是一件具体的事"
CLAUSE = re.compile("[^，；：。！？]+")
_MIN_SENTENCE_CHARS = 10
_MAX_QUOTE_CHARS = 24
# a form with blanks was nobody's year
_A_BLANK = lazy_re("[xX×＊*_＿]")
# a rule, or the months that are reported on
_ANY_YEARS = lazy_re(rf"应当|必须|每[年月季周]|^(?:截至)?1{RANGE_MARK}{MONTH}份?$")
_MARK = lazy_re("【[^【】]*】")


def is_dated_sentence(sentence: str, threshold: float = SENTENCE_THRESHOLD) -> bool:
    return (
        _is_full_sentence(sentence)
        and log_odds(WEIGHTS, text_features(_MARK.sub("", sentence))) > threshold
    )


def find_dated_clause(
    sentence: str, is_confirmed: Callable[[int, int], bool], threshold: float
) -> str:
    """Return the clause most likely to hold for one year only, if above `threshold`; else "".

    Clauses for whose range `is_confirmed` holds are skipped.
    """
    clauses = CLAUSE.finditer(sentence) if _is_full_sentence(sentence) else ()
    unconfirmed = (
        _MARK.sub("", clause[0]) for clause in clauses if not is_confirmed(*clause.span())
    )
    scored = (
        (log_odds(CLAUSE_WEIGHTS, text_features(c)), c)
        for c in unconfirmed
        if not _ANY_YEARS.search(c)
    )
    odds, clause = max(scored, default=(0.0, ""))
    return excerpt(clause, _MAX_QUOTE_CHARS) if odds > threshold else ""


def _is_full_sentence(sentence: str) -> bool:
    plain = _MARK.sub("", sentence)
    is_ended = plain.rstrip("”’」").endswith(tuple("。！？"))
    return is_ended and len(plain) >= _MIN_SENTENCE_CHARS and not _A_BLANK.search(plain)


def text_features(text: str) -> set[str]:
    """Return the classifier's features: a bias, the length, the characters and their pairs."""
    text = re.sub(r"\s+", "_", re.sub(r"\d+", "0", text)).replace("#", "＃")
    return {
        "=is",
        f"=of{len(text) // LENGTH_BUCKET}",
        *text,
        *map(add, f"^{text}", f"{text}$", strict=False),
    }


def log_odds(path: Path, features: set[str]) -> float:
    """Return the log odds under the weights stored at `path`."""
    weights = _load_weights(path)
    return sum(weights.get(feature, 0) for feature in features) / TENTHS


@cache
def _load_weights(path: Path) -> dict[str, int]:
    rows = map(str.split, path.read_text("utf-8").splitlines()[1:])
    return {feature: int(tenths) for feature, tenths in rows}

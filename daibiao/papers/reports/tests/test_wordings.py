"""Figures and their words agree: a new figure forces the decision how reports speak of it."""

from collections import Counter

from daibiao.figures.catalogue import BY_CODE, FIGURES
from daibiao.figures.codes import figure_of
from daibiao.papers.reports.reader.wordings import CONFIRMED, WORDINGS
from daibiao.text.prose.words import families

CONFIRMED_CODES = {code.removeprefix("?") for _, codes in CONFIRMED for code in codes}
# By subject. A past report that speaks of one of these keeps its blank open.
WITHOUT_WORDS = {
    "town": "name",
    "elections": "voters_counted",
    "homes": "names",
    "opinions": "closed since_satisfied",
    "reception": "items",
    "disputes": "base form_not_stated",
    "deputy_reports": "in_term",
    "follow_ups": "handed_over mended open",
}
OF_NAMES = {"代表", "小组", "代表之家", "单位", "某事"}
OF_TIMES, OF_LABELS = {"今年"}, {"：", "中"}


def codes_without_words() -> set[str]:
    return {
        f"{subject}.{name}" for subject, names in WITHOUT_WORDS.items() for name in names.split()
    }


def test_every_figure_has_words_or_stands_in_the_list_of_those_without() -> None:
    with_words = {wording.code.partition("@")[0] for wording in WORDINGS}
    with_words |= CONFIRMED_CODES
    assert {figure.code for figure in FIGURES} - with_words == codes_without_words()


def test_every_wording_names_a_figure() -> None:
    assert [wording.code for wording in WORDINGS if figure_of(wording.code) is None] == []
    assert [code for code in CONFIRMED_CODES if figure_of(code) is None] == []


def test_the_figures_own_measure_word_fits() -> None:
    known = {
        (wording.code.partition("@")[0], unit) for wording in WORDINGS for unit in wording.units
    }
    codes = {code for code, _ in known if code in BY_CODE}
    assert [code for code in codes if (code, BY_CODE[code].unit) not in known] == []


def test_every_wording_term_is_in_the_lexicon() -> None:
    """A word that is no first word of its line would never be found."""
    files = ("things", "acts", "bodies", "town", "idle")
    known = {word for file in files for word in families(f"roles/{file}").values()}
    asked = {word for wording in WORDINGS for word in wording.allowed | wording.never}
    assert asked - known - OF_NAMES - OF_TIMES - OF_LABELS == set()


def test_no_word_has_two_meanings() -> None:
    files = ("things", "acts", "bodies", "town", "times", "against", "mood", "idle")
    counted = Counter(word for file in files for word in families(f"roles/{file}"))
    assert [word for word, times in counted.items() if times > 1] == []

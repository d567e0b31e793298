"""Find a date in the name of a file: 3.18视察.docx, 排查20260609.docx, 督查1015, 5月 路灯.txt."""

from daibiao.lib.date_tokens import DAY_NUMBER, MONTH_NUMBER, DateForms, month_group
from daibiao.lib.dates import PartialDate

_FORMS = DateForms(
    rf"(?<!\d)(?:(?P<year>20\d\d)[年._-]?)?(?P<month>{MONTH_NUMBER})"
    r"(?:[月._-]|(?<=20\d{4})|(?<=(?<![\d第])\d\d)(?=\d\d(?![\d期号名人户件元])))"  # or 1015
    rf"(?P<day>{DAY_NUMBER})[日号]?(?!\d)",
    rf"(?<!\d)(?:(?P<year>20\d\d)年)?{month_group()}",
)


def find_day_in_name(name: str) -> str:
    """Return the day as the name writes it, or ""."""
    token = _FORMS.search(name)
    return name[token.start : token.end] if token and token.day else ""


def date_in_name(name: str) -> str:
    """Return the day or month as a text would write it, with its year if it has one; else ""."""
    token = _FORMS.search(name)
    return PartialDate(token.year, token.month, token.day).in_words if token else ""

"""Filter a statistic by the campaign, field, industry or project type that a sentence names."""

from collections.abc import Iterator

from daibiao.core.registers.columns import Column
from daibiao.figures.codes import filter_columns, filtered_code, require_figure
from daibiao.text.prose.lexicon.vocabulary import Names

_SHORT_LABELS = {"经济": "经济发展", "民生": "群众利益", "稳定": "社会稳定"}
NARROWED_BY = {
    "attendance.participation": "event__campaign",
    "attendance.persons": "event__campaign",
    "activities.held": "event__campaign",
    "special_reports.heard": "area",
    "inspections.tours": "area",
    "training.practical": "event__industry",
    "leaders.deputies": "trade",
    "projects.supervised": "kind",
    "projects.visits": "kind",
}


def named_parts(code: str, text: str, names: Names) -> list[str]:
    """Return the statistic's code filtered by each campaign, field or type that the text names."""
    if code not in NARROWED_BY:
        return []
    column = next(c for c in filter_columns(require_figure(code)) if c.field == NARROWED_BY[code])
    values = (value for words, value in column_values(column, names).items() if words in text)
    return [filtered_code(code, {column.field: value}) for value in dict.fromkeys(values)]


def all_named_parts(text: str, names: Names) -> Iterator[str]:
    """Yield the code of every statistic filtered by a campaign, field or type named in the text."""
    for code in NARROWED_BY:
        yield from named_parts(code, text, names)


def column_values(column: Column, names: Names) -> dict[str, str]:
    """Map the words by which a text names a value of the column to that value."""
    if column.choices:
        # 其他 in a text means "not named so far", which is wider than the choice 其他.
        values = {str(choice.label): choice.value for choice in column.choices if choice != "other"}
        return values | {
            word: values[label] for word, label in _SHORT_LABELS.items() if label in values
        }
    return {
        alias: named.value
        for alias, meanings in names.items()
        for named in meanings
        if named.kind == column.name_of
    }

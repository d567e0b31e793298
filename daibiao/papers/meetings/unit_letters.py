"""Build the presidium's letter to a unit, on an opinion, a suggestion or a finding."""

from collections.abc import Iterable
from datetime import date

from daibiao.core.places.models import Township
from daibiao.lib.date_text import format_day
from daibiao.text.documents.paper import Block, Paper, Run, line


def office_of(town: Township) -> str:
    return town.wording("镇人大主席团")


def placeholder(label: str) -> Run:
    """Return a labelled blank to print in place of a value that is not recorded."""
    return Run(f"【{label}】", is_open=True)


def letter_to_unit(
    town: Township, unit: object, title: str, blocks: Iterable[Block], on: date
) -> Paper:
    """Return the presidium's letter to a government unit; without one the addressee is blank."""
    return Paper(
        title=line(title),
        addressee=line(f"{unit}：") if unit else (placeholder("承办单位"), Run("：")),
        blocks=tuple(blocks),
        issuer=line(town.issuer),
        issued_on=line(format_day(on)),
        is_sealed=True,
    )


def describe_time_left(due: date, today: date) -> str:
    late = (today - due).days
    return f"截至今日已超过期限{late}天" if late > 0 else f"截至今日距期限还有{-late}天"

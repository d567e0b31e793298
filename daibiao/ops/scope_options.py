"""`--for` and `--period` of `verify` and `report`: whom and when a paper is about."""

import argparse
from dataclasses import dataclass
from typing import Any

from daibiao.core.places.models import Township
from daibiao.core.places.queries import period_of
from daibiao.lib.date_text import format_day
from daibiao.lib.periods import Period
from daibiao.lib.refusal import Refused
from daibiao.ops.town_arguments import period_from_args
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.town_setting import frame_of
from daibiao.papers.reports.periods import ReportSpan
from daibiao.papers.reports.queries import spans
from daibiao.papers.reports.reader.tables.time_headings import lacks_quarter
from daibiao.papers.reports.scopes.paper_scope import (
    WHOLE_TOWN,
    PaperSubject,
    propose_span,
    propose_subject,
    scope_of,
    session_named,
    sessions_of,
    subjects_of,
    term_to_review,
)
from daibiao.text.prose.outline import reviewed_years

TERM = "term"
_NO_TERM = "还没有登记本届的首次会议日期，不能按任期统计。请在“设置 › 届次”里填上"


def add_scope_options(parser: argparse.ArgumentParser) -> None:
    parser.add_argument(
        "--for",
        dest="subject",
        metavar="NAME",
        help=f"写的是哪次人代会、哪位代表、小组或代表之家；全镇写 {WHOLE_TOWN}。不写就照稿子",
    )
    parser.add_argument(
        "--period",
        metavar="SPAN",
        help=f"统计期间：year、h1、h2、q1 至 q4，或 {TERM}（任期）。不写就照稿子写的",
    )


@dataclass(frozen=True)
class ChosenScope:
    """`notices` say what the paper seems to need, and was not counted for."""

    scope: ReportScope
    subject: PaperSubject | None
    span: ReportSpan
    notices: tuple[str, ...] = ()

    def __str__(self) -> str:
        whom, period = (
            self.subject.label if self.subject else self.scope.place.name,
            self.scope.period,
        )
        return f"写的是{whom}，统计期间{format_day(period.first)}至{format_day(period.last)}"

    def as_json(self) -> dict[str, Any]:
        subject, period = self.subject, self.scope.period
        return {
            "subject": {
                "kind": subject.kind.value if subject else WHOLE_TOWN,
                "name": subject.name if subject else self.scope.place.name,
            },
            "period": {
                "span": TERM if self.span.is_term else self.span.key,
                "from": period.first.isoformat(),
                "to": period.last.isoformat(),
            },
        }


def choose_scope(town: Township, args: argparse.Namespace, text: str) -> ChosenScope:
    """Return the scope that the options ask for, or else the text names. Raises Refused."""
    office = period_from_args(town, args)
    offered = spans(town, args.year, period_of(town, args.year))
    asked = getattr(args, "period", None)
    span = _named_span(asked, offered, args.year) if asked else propose_span(text, offered)
    period = office if span is offered[0] else _until(span, args)
    name = getattr(args, "subject", None)
    subject = _named_subject(name, town) if name else propose_subject(text, town, period)
    scope, notices = scope_of(town, period, subject), []
    if reviewed_years(text, args.year) and not scope.is_several_years:
        advice = f"请加 --period {TERM}" if any(one.is_term for one in offered) else _NO_TERM
        notices.append(f"稿子写的是几年的工作，一年的数不填也不比；{advice}")
    if lacks_quarter(text, frame_of(scope)):
        notices.append("表上没有写是哪个季度，各格的数不填；请加 --period q1、q2、q3 或 q4")
    return ChosenScope(scope, subject, span, tuple(notices))


def _until(span: ReportSpan, args: argparse.Namespace) -> Period:
    if args.as_of is None:
        return span.period
    if args.as_of < span.period.first:
        raise Refused(f"截至日 {args.as_of} 早于{span.name}的第一天，请改 --as-of 或 --period。")
    return span.cut(args.as_of).period


def _named_span(asked: str, offered: list[ReportSpan], year: int) -> ReportSpan:
    if asked in {TERM, "任期"}:
        term = term_to_review([one for one in offered if one.is_term], year)
        if term is None:
            raise Refused(f"{_NO_TERM}。")
        return term
    named = {"year": offered[0], "全年": offered[0]}
    named |= {words: span for span in offered for words in (span.key, span.name)}
    if asked not in named:
        raise Refused(f"没有“{asked}”这个统计期间。可以写：year、h1、h2、q1 至 q4、{TERM}。")
    return named[asked]


def _named_subject(name: str, town: Township) -> PaperSubject | None:
    if name in {WHOLE_TOWN, town.name, town.code, "全镇", "全乡"}:
        return None
    subjects = subjects_of(town)
    fitting = [one for one in subjects if name in {one.label, one.name}]
    fitting = [one for one in fitting if one.label == name] or fitting
    fitting = fitting or [*filter(None, [session_named(name, sessions_of(town))])]
    if not fitting:
        kinds = "代表、代表小组、代表之家或人代会"
        raise Refused(f"{town.name}没有叫“{name}”的{kinds}，请照名册写全称。")
    if len(fitting) > 1:
        raise Refused(f"有几位{name}，请写明是哪一位：{'、'.join(one.label for one in fitting)}。")
    return fitting[0]

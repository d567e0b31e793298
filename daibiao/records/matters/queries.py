"""The deadlines that laws and local rules set for suggestions, opinions and disputes."""

from datetime import date
from typing import Any

from daibiao.core.places.models import Township
from daibiao.core.registers.due import (
    MAX_ITEMS_PER_KIND,
    ActionPage,
    Due,
    Limits,
    shorten,
)
from daibiao.core.registers.standing import Standing
from daibiao.lib.date_ranges import known_day
from daibiao.lib.date_text import format_month_day
from daibiao.lib.months import months_after
from daibiao.lib.office_wording import Phrase
from daibiao.records.matters import deadlines
from daibiao.records.matters.models import disputes, suggestions
from daibiao.records.matters.models.disputes import Dispute
from daibiao.records.matters.models.opinions import Opinion
from daibiao.records.matters.models.suggestions import Suggestion
from daibiao.records.matters.opinion_deadlines import (
    next_opinion_deadline,
)
from daibiao.records.matters.selectors import rating_due, round_due
from daibiao.records.matters.steps.disputes import UNSETTLED, DisputeState, state_of_dispute
from daibiao.records.matters.steps.suggestions import (
    AWAITING_HAND_OVER,
    DISSATISFIED_STATES,
    IN_FIRST_ROUND,
    SuggestionState,
    state_of_suggestion,
)


def due_next(row: Any, today: date, limits: Limits) -> Due | None:
    """Return the next deadline that a rule sets for this matter, or None."""
    if isinstance(row, Suggestion):
        return _next_suggestion_deadline(row, limits)
    if isinstance(row, Opinion):
        return next_opinion_deadline(row, today, limits)
    if isinstance(row, Dispute):
        state = state_of_dispute(row)
        if state in UNSETTLED:
            return _to_settle(row, limits)
        return _to_visit(row) if state is DisputeState.AGREED else None
    return None


def _next_suggestion_deadline(suggestion: Suggestion, limits: Limits) -> Due | None:
    state = state_of_suggestion(suggestion)
    if state in AWAITING_HAND_OVER:
        return _not_handed_over(suggestion)
    if state is SuggestionState.AGAIN:
        return round_due(suggestion)
    if state in DISSATISFIED_STATES:
        return rating_due(suggestion)
    handed = suggestion.handed_over_on
    return _to_reply(suggestion, handed, limits) if handed and state in IN_FIRST_ROUND else None


def _to_reply(suggestion: Suggestion, handed: date, limits: Limits) -> Due:
    ends, authority = deadlines.reply_due(handed, suggestion.due_on, limits)
    met = "已面商" if suggestion.consulted_on else "还没有面商"
    unit = f"{suggestion.lead_unit or '未写承办单位'}"
    return Due(
        kind="suggestion.reply",
        register=suggestions.REGISTER.slug,
        row=suggestion.pk,
        title=shorten(suggestion.title),
        detail=f"{_number(suggestion)} · {unit} · {format_month_day(handed)}交办，{met}，未答复",
        authority=authority,
        verb="登记答复",
        blank="replied_on",
        step="reply",
        began=known_day(handed),
        ends=ends if known_day(handed) else suggestion.due_on,
    )


def _not_handed_over(suggestion: Suggestion) -> Due:
    received = (
        f"{format_month_day(suggestion.received_on)}收到" if suggestion.received_on else "已收到"
    )
    return Due(
        kind="suggestion.hand_over",
        register=suggestions.REGISTER.slug,
        row=suggestion.pk,
        title=shorten(suggestion.title),
        detail=Phrase(
            "{} · {}，主席团还没有交办；交办之日起才算答复期限", _number(suggestion), received
        ),
        authority=deadlines.HAND_OVER_LAW,
        verb="交办",
        blank="handed_over_on",
        step="hand-over",
        words="待交办",
    )


def _number(suggestion: Suggestion) -> str:
    return f"第{suggestion.number}号建议" if suggestion.number else "代表建议"


def disputes_to_confirm(township: Township) -> list[Due]:
    """Return the disputes that deputies sent, which count only once the office confirms them."""
    rows = Dispute.objects.filter(township=township, standing=Standing.PLANNED)
    noted = rows.exclude(noted_by=None).select_related("village", "noted_by")
    return [
        Due(
            kind="dispute.noted",
            register=disputes.REGISTER.slug,
            row=row.pk,
            title=f"{row.noted_by}代表报告的{row.called}",
            detail="矛盾纠纷 · 保存后计入统计；重复的请作废",
            authority="代表本人记录的纠纷，由干事核实后登记",
            verb="核实登记",
            words="待核实",
            is_new=True,
        )
        for row in noted[:MAX_ITEMS_PER_KIND]
    ]


def _to_settle(dispute: Dispute, limits: Limits) -> Due:
    limit = limits.get(deadlines.FINISH_MONTHS)
    began = (dispute.followed_up_on if dispute.is_broken else None) or dispute.found_on
    return Due(
        kind="dispute.settle",
        register=disputes.REGISTER.slug,
        row=dispute.pk,
        title=dispute.called + ("的协议没有履行" if dispute.is_broken else "还在调解"),
        detail=f"矛盾纠纷 · {dispute.day_words}登记",
        authority=f"{limit.number}个月内（{limit.source}）" if limit else "还没有化解的纠纷",
        verb="登记结果",
        blank="outcome",
        step="agree",
        began=began if limit else None,
        ends=months_after(began, limit.number) if limit and began else None,
        words="在调解",
    )


def _to_visit(dispute: Dispute) -> Due:
    settled = dispute.settled_on
    return Due(
        kind="dispute.visit",
        register=disputes.REGISTER.slug,
        row=dispute.pk,
        title=f"{dispute.called}化解后还没有回访",
        detail=f"矛盾纠纷 · {format_month_day(settled) if settled else ''}"
        f"达成{dispute.agreement_name}",
        authority="台账“回访时间”一栏空着",
        verb="登记回访",
        blank="followed_up_on",
        step="visit",
        address_of=ActionPage.EDIT,
        words="待回访",
    )

"""Build the referral slip (交办单) and reminder (催办函) that send an opinion to a unit.

Anybody at the unit may read them, so they name no resident. Those of a confidential opinion also
leave out where, when and by whom it was heard.
"""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date

from daibiao.core.audit.queries import history_of
from daibiao.core.places.limits import limits_of
from daibiao.core.places.models import Home, HomeLevel
from daibiao.core.registers.former_values import former_values_of
from daibiao.core.registers.standing import Standing
from daibiao.lib.date_ranges import day_as_known, known_day
from daibiao.lib.date_text import format_day
from daibiao.lib.mentions import phones_in, remove_phones
from daibiao.papers.meetings.drafts import end_sentence
from daibiao.papers.meetings.follow_up_letters import HAND_OVER, URGE
from daibiao.papers.meetings.unit_letters import (
    describe_time_left,
    letter_to_unit,
    office_of,
)
from daibiao.papers.walls.queries import is_private
from daibiao.records.catalogue.reader import OUTSIDER, Reader
from daibiao.records.matters.additions import parse_additions
from daibiao.records.matters.anonymization import anonymize_text
from daibiao.records.matters.models import Opinion, Rework
from daibiao.records.matters.models.opinion_choices import Route
from daibiao.records.matters.opinion_deadlines import result_due
from daibiao.records.matters.steps.opinions import OpinionState, state_of_opinion
from daibiao.text.documents.paper import Paper, body
from daibiao.text.documents.record_sheet import RecordSheet

Fact = tuple[str, str]
SIGNATURE_WIDTH = 22  # characters, with the signer's title
CONFIDENTIAL = "反映人要求保密，请不要打听、议论是谁反映的。"


def has_slip(opinion: Opinion) -> bool:
    """Return whether an opinion gets a 交办单: handed over within the town, and not merged."""
    is_handed = opinion.handed_over_on and opinion.route in {"", Route.TOWNSHIP, Route.VILLAGE}
    return bool(is_handed) and opinion.standing == Standing.CONFIRMED and not opinion.merged_into_id


def opinion_letters(opinion: Opinion) -> dict[str, str]:
    """Return the names of the letters that can be written now, by their codes."""
    if not has_slip(opinion):
        return {}
    is_owed = state_of_opinion(opinion) is OpinionState.HANDLED or _open_rework(opinion)
    return {HAND_OVER: "交办单"} | ({URGE: "催办函"} if is_owed else {})


@dataclass(frozen=True)
class _Handling:
    """The unit that now handles an opinion, with the dates of hand-over and deadline."""

    unit: object
    handed: date | None
    due: date | None
    rework: Rework | None


def _present_handling(opinion: Opinion, today: date) -> _Handling:
    rework = next(reversed(opinion.related("reworks")), None)
    return _Handling(
        unit=opinion.unit or (opinion.village if opinion.route == Route.VILLAGE else None),
        handed=known_day(rework.asked_on) if rework else _day_handed_to_unit(opinion),
        due=rework.due_on if rework else result_due(opinion, limits_of(opinion.township, today))[0],
        rework=rework,
    )


def write_reminder(opinion: Opinion, today: date) -> Paper:
    """Return the reminder (催办函) on the present round of handling."""
    now = _present_handling(opinion, today)
    since = f"已于{format_day(now.handed)}" if now.handed else "已"
    term = (
        f"，应于{format_day(now.due)}前办结，{describe_time_left(now.due, today)}"
        if now.due
        else ""
    )
    lines = [f"{name}：{text}" for name, text in (*_origin(opinion), *_words(opinion, now.rework))]
    blocks = [
        body(f"以下群众意见{since}交你单位办理{term}，尚未收到结果。"),
        *(body(text) for line in lines for text in line.splitlines() if text.strip()),
        body("请抓紧办理并书面答复；不能按期办结的，请说明进展、原因和预计办结时间。"),
    ]
    return letter_to_unit(opinion.township, now.unit, "关于催办群众意见的函", blocks, today)


def build_slip(opinion: Opinion, today: date) -> RecordSheet:
    """Return the slip (交办单): a ruled form with boxes to write and sign in."""
    now, office = _present_handling(opinion, today), office_of(opinion.township)
    number, *heard = _origin(opinion)
    until = f"于{format_day(now.due)}前" if now.due else "尽快"
    request = (
        f"请{until}{'重新办理并' if now.rework else ''}办结，填好本单交回{office}；"
        f"办不了的，请说明原因。{CONFIDENTIAL if opinion.secret else ''}"
        f"要到现场或找本人的，请先联系{office}{_office_phone(opinion)}。"
    )
    handed = format_day(now.handed) if now.handed else ""
    deputy = None if opinion.secret else opinion.deputy
    return RecordSheet(
        title="群众意见交办单",
        under=(opinion.township.issuer, "：".join(number)),
        rows=(
            (("办理单位", str(now.unit or "")), ("交办时间", handed)),
            *([tuple(heard)] if heard else []),
            *([(("接待代表", deputy.name),)] if deputy else []),
            *((fact,) for fact in _words(opinion, now.rework)),
            (("办理要求", request),),
            (("批示", _box(4, "批示人（签字）")),),
            (("办理结果", _box(9, "单位负责人（签字、盖章）")),),
            (("经办人", ""), ("联系电话", "")),
            (("反馈情况", "□满意　　□基本满意　　□不满意\n" + _box(3, "反馈人（签字）")),),
        ),
    )


def _office_phone(opinion: Opinion) -> str:
    """Return the landline of the town's own home in brackets, or ""."""
    homes = Home.objects.counted().filter(
        township=opinion.township_id, level=HomeLevel.TOWNSHIP, closed_on=None
    )
    phones = [home.phone for home in homes if home.phone and not is_private(home.phone)]
    # Without the label 办公电话 right before it, a number is masked as somebody's own.
    return f"（代表之家办公电话：{phones[0]}）" if phones else ""


def _box(lines: int, signer: str) -> str:
    """Return empty lines to write on, and below them a line to sign and date."""
    return "　\n" * lines + f"{signer}：{'　' * (SIGNATURE_WIDTH - len(signer))}年　　月　　日"


def _day_handed_to_unit(opinion: Opinion) -> date | None:
    """Return the day on which the opinion's present unit received it.

    Earlier releases dated no reassignment.
    """
    if change := former_values_of(opinion).filter(column="unit").last():
        return change.until
    acts = history_of([(opinion._meta.label, opinion.pk)])
    is_reassigned = any(act.verb == "reassign" for act in acts)
    return None if is_reassigned else known_day(opinion.handed_over_on)


def _open_rework(opinion: Opinion) -> Rework | None:
    return next(
        (rework for rework in opinion.related("reworks") if rework.resulted_on is None), None
    )


def _origin(opinion: Opinion) -> list[Fact]:
    """Return the record's number, and unless it is confidential when and where it was heard."""
    received = day_as_known(opinion.received_on, month_only=opinion.month_only)
    heard = [("反映时间", received and format_day(received)), ("所在村", opinion.village)]
    facts = [("记录号", opinion.pk), *([] if opinion.secret else heard)]
    return [(name, str(value)) for name, value in facts if value]


def _words(opinion: Opinion, rework: Rework | None) -> Iterator[Fact]:
    """Yield (label, redacted text) for what the resident said, or for the clerk's summary of it."""
    added = "\n".join(f"{day}：{text}" for day, text in parse_additions(opinion))
    words = {
        "反映内容": opinion.content,
        "本人补充": "" if opinion.secret else added,
        "对上次办理的意见": rework.why if rework else "",
    }
    reader = Reader(OUTSIDER, [opinion.township_id])
    for name, text in words.items():
        # The head and tail that a mask leaves of a number tell a neighbour whose it is.
        phones = phones_in(text) | phones_in(opinion.phone)
        if cleared := reader.clear(anonymize_text(opinion, remove_phones(text, phones))):
            yield name, end_sentence(cleared)

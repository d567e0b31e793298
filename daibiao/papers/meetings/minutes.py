"""Build a meeting's minutes with the clerk's edits, and its attendance and subsidy lists."""

import re
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from itertools import pairwise

from django.utils import timezone

from daibiao.lib.names import split_names
from daibiao.lib.numerals import in_chinese
from daibiao.lib.paragraph_merge import Content, Take, merge_paragraphs
from daibiao.lib.strokes import sort_by_strokes
from daibiao.papers.meetings.drafts import (
    BLANK,
    MeetingDraft,
    day_or_blank,
    end_sentence,
    format_time,
    table,
)
from daibiao.papers.meetings.facts import MeetingFacts
from daibiao.papers.meetings.presidium_business import list_presidium_matters
from daibiao.records.congress.models import AgendaItem, Inquiry, SessionSitting
from daibiao.records.congress.models.agenda import SLATE_POSTS, Disposition, Topic, VoteWay
from daibiao.records.congress.oaths import sworn_of
from daibiao.records.congress.results import VoteResult
from daibiao.records.congress.rules import Turn
from daibiao.records.congress.vote_text import describe_outcome, describe_vote
from daibiao.records.events.models import ON_LEAVE, Presence
from daibiao.records.money.payments import STANDS, list_payments, total

VOTE_COUNT = re.compile(r"\d+票")


# Three-way merge of paragraphs, in which changed facts override the clerk's wording.


@dataclass(frozen=True)
class MergedText:
    """Minutes with the clerk's edits merged in.

    `lapsed` are the edited paragraphs that were dropped because their records changed.
    """

    text: str
    lapsed: tuple[str, ...] = ()


def merge_edits(base: str, edited: str, current: str) -> MergedText:
    """Apply the edits that turned `base` into `edited` to `current`, a later form of `base`."""
    if current == base:
        return MergedText(edited)
    old_lines, new_lines, own_lines = base.splitlines(), current.splitlines(), edited.splitlines()
    contents = ([Content(line) for line in lines] for lines in (old_lines, new_lines, own_lines))
    merged, lapsed = [], []
    for place in merge_paragraphs(*contents):
        old = "" if place.base is None else old_lines[place.base]
        new = "" if place.theirs is None else new_lines[place.theirs]
        own = "" if place.ours is None else own_lines[place.ours]
        if place.take is Take.THEIRS:
            merged.append(new)
        elif place.take is Take.OURS:
            merged.append(own)
        elif old in own:  # the clerk only added words around the fact
            merged.append(own.replace(old, new, 1))
        else:
            merged.append(new)
            if own:
                lapsed.append(own)
    return MergedText("\n".join(filter(None, merged)), tuple(lapsed))


# The minutes and their lists.


def generated_minutes(facts: MeetingFacts) -> str:
    """Return the minutes generated from the records; the first line is the title."""
    body = facts.text(
        "minutes",
        {"会议概况": "\n".join(_overview(facts)), "会议经过": "\n".join(_proceedings(facts))},
    )
    return "\n".join([facts.name + _title_suffix(facts), *filter(None, body.splitlines())])


def _title_suffix(facts: MeetingFacts) -> str:
    return "记录" if facts.name.endswith("会议") else "会议记录"


def current_minutes(facts: MeetingFacts) -> MergedText:
    """Return the generated minutes with the clerk's edits merged in."""
    sitting, generated = facts.sitting, generated_minutes(facts)
    return merge_edits(sitting.minutes_base or generated, sitting.minutes or generated, generated)


def find_contradictions(facts: MeetingFacts) -> list[str]:
    """Return a message for each recorded count or winner missing from the edited minutes."""
    if not facts.sitting.minutes:
        return []
    text = current_minutes(facts).text
    written, problems = Counter(VOTE_COUNT.findall(text)), []
    for result in facts.results:
        counts = "".join(map(describe_vote, result.votes))
        needed = Counter(VOTE_COUNT.findall(counts))
        if needed - written or any(row.name not in text for row in result.elected):
            problems.append(f"会议记录与“{result.item}”的登记不符，登记的是：{counts}")
        written -= needed
    if facts.roll and f"{facts.present_at(None)}人" not in text:
        problems.append(f"会议记录与点名不符，点名是实到{facts.present_at(None)}人。")
    return problems


def find_absent_scrutineers(facts: MeetingFacts) -> list[str]:
    """Return a warning for each scrutineer whom the roll call does not show as present."""
    if not facts.roll:
        return []
    named = split_names(f"{facts.sitting.chief_scrutineer}、{facts.sitting.scrutineers}")
    away = {facts.names[key] for key in facts.members} - {*facts.marked(Presence.PRESENT)}
    return [f"监票人{name}在点名里没有到会，请更正点名或者人选。" for name in named if name in away]


def find_blanks(facts: MeetingFacts) -> list[str]:
    """Return the lines of the minutes that still have a blank, and the items without text."""
    lines = current_minutes(facts).text.splitlines()
    generated = generated_minutes(facts).splitlines()
    # A heading is still bare while the line that was generated after it follows it directly.
    untouched = {line for line, _ in {*pairwise([*generated, ""])} & {*pairwise([*lines, ""])}}
    bare = {
        heading: result.item.title
        for heading, result in _headings(facts)
        if heading in untouched and not any(_item_lines(facts, result))
    }
    return [bare.get(line, line.rstrip("。")) for line in lines if BLANK in line or line in bare]


def _headings(facts: MeetingFacts) -> Iterator[tuple[str, VoteResult]]:
    for _, results in facts.parts:
        for number, result in enumerate(results, 1):
            yield _heading(facts, number, result), result


def _heading(facts: MeetingFacts, number: int, result: VoteResult) -> str:
    pattern = "（{}）" if len(facts.parts) > 1 else "{}、"
    return pattern.format(in_chinese(number)) + result.item.title


def build_minutes(facts: MeetingFacts) -> MeetingDraft:
    title, _, body = current_minutes(facts).text.partition("\n")
    is_usual = facts.is_session and title == facts.name + _title_suffix(facts)
    return MeetingDraft(title=facts.title(_title_suffix(facts)) if is_usual else title, body=body)


def _format_meeting_time(facts: MeetingFacts) -> str:
    """Return the meeting's dates, with clock times only if recorded on the day itself."""
    (first, last), sitting = facts.days, facts.sitting
    opened, closed = (
        format_time(at) if at and timezone.localdate(at) == day else ""
        for at, day in ((sitting.opened_at, first), (sitting.closed_at, last))
    )
    closed = closed if opened else ""  # a closing time alone reads as the time of the meeting
    begin, _, end = facts.span.partition("至")
    return begin + opened + (f"至{end}{closed}" if end or closed else "")


def _describe_attendance(facts: MeetingFacts) -> str:
    kinds = {
        "请假": facts.marked(*ON_LEAVE),
        "未经批准缺席": facts.marked(Presence.ABSENT),
        "尚未说明": facts.unexplained if facts.roll else [],
    }
    away = "".join(
        f"，{label}{len(names)}人（{'、'.join(names)}）" for label, names in kinds.items() if names
    )
    typed = None if facts.roll else facts.typed_row
    present = facts.present_at(None) if facts.roll else (typed and typed.present) or BLANK
    due = typed.due or facts.due or BLANK if typed else facts.due
    return f"应到{facts.who}{due}人，实到{present}人{away}。"


def _outings(facts: MeetingFacts) -> Iterator[str]:
    for row in facts.roll:
        for outing in row.outings.all():
            day, back = timezone.localdate(outing.left_at), outing.back_at
            on = f"{day.day}日" if facts.days[0] != facts.days[1] else ""
            returned = (
                f"、{format_time(back)}返回" if back and timezone.localdate(back) == day else ""
            )
            yield f"{facts.names[row.who]}{on}{format_time(outing.left_at)}离会{returned}"


def _overview(facts: MeetingFacts) -> Iterator[str]:
    yield f"时间：{_format_meeting_time(facts)}"
    yield f"地点：{facts.event.place or BLANK}"
    yield f"主持人：{facts.host or BLANK}"
    yield f"出席：{_describe_attendance(facts)}"
    optional = {
        "中途离会": "；".join(_outings(facts)),
        "列席": "、".join(facts.guests),
    }
    yield from (f"{label}：{text}。" for label, text in optional.items() if text)
    if facts.counters:
        yield f"{facts.counters}。"


def _proceedings(facts: MeetingFacts) -> Iterator[str]:
    is_divided = len(facts.parts) > 1
    for at, (sitting, results) in enumerate(facts.parts, 1):
        if is_divided:
            yield f"{in_chinese(at)}、{sitting or '其他事项'}"
            yield _sitting_line(facts, sitting) if sitting else ""
        for number, result in enumerate(results, 1):
            yield _heading(facts, number, result)
            yield from _item_lines(facts, result)
    if facts.is_session and (inquiries := list(_inquiries(facts))):
        yield f"{in_chinese(len(facts.parts if is_divided else facts.results) + 1)}、询问和答复"
        yield from inquiries
    yield from _typed_proceedings(facts)


def _typed_proceedings(facts: MeetingFacts) -> Iterator[str]:
    """Yield the topics and decision typed in the presidium's register, as lines of minutes.

    Topics appear only without an agenda, and the decision only if no vote passed.
    """
    row = facts.typed_row
    if row is None:
        return
    if not facts.results:
        for number, topic in enumerate(row.topics.all(), 1):
            yield f"{in_chinese(number)}、{topic}"
    if row.decision and not any(result.passed for result in facts.results):
        yield from f"议定事项：{end_sentence(row.decision)}".splitlines()


def _sitting_line(facts: MeetingFacts, sitting: SessionSitting) -> str:
    present = facts.present_at(sitting)
    place = f"在{sitting.place}" if sitting.place else ""
    parts = (
        f"{day_or_blank(sitting.held_on)}{place}举行",
        f"{sitting.host}主持" if sitting.host else "",
        f"出席{present}人" if present else "",
    )
    return "，".join(filter(None, parts)) + "。"


def _derived_lines(facts: MeetingFacts, item: AgendaItem) -> Iterator[str]:
    """Yield an item's minutes that follow from other items: presidium decisions and oaths."""
    if facts.sitting.has_brief_minutes or not facts.is_held:
        return
    for matter in list_presidium_matters(facts, item):
        if line := matter.assumed if facts.has_assumed_decisions else matter.records:
            yield line
    if item.topic != Topic.OATH:
        return
    if sworn := facts.describe_sworn():
        leader = "" if facts.swears_alone else f"领誓人：{facts.oath_leader}。"
        yield f"宣誓人：{sworn}。{leader}"
    for result in facts.results:
        unsworn = [row.name for row in result.elected if row not in sworn_of(result)]
        if result.item.post and unsworn:
            yield f"{result.item.post}当选人{'、'.join(unsworn)}未在本次会议上宣誓。"


def _item_lines(facts: MeetingFacts, result: VoteResult) -> Iterator[str]:
    item = result.item
    if item.speaker:
        yield f"报告人：{item.speaker}。"
    if item.said:
        yield f"发言要点：{item.said}"
    yield from _derived_lines(facts, item)
    if item.topic in SLATE_POSTS and item.candidates.all():
        yield f"名单：{'、'.join(sort_by_strokes(map(str, item.candidates.all())))}。"
    if facts.says_by_election(item) and item.leavers:
        yield f"补选{item.post}{item.places}名，接替{item.leavers}。"
    for index, vote in enumerate(result.votes):
        if facts.needs_show_of_hands(result, index):
            yield (
                f"大会举手表决，赞成{vote.hands_for_round or BLANK}票，"
                "决定不足的名额在本次会议上另行选举。"
            )
        turn = "" if vote.turn == Turn.FIRST else f"{vote.get_turn_display()}，"
        way = item.get_way_display() + (
            "表决" if item.way in {VoteWay.HANDS, VoteWay.MACHINE} else ""
        )
        yield f"{turn}{way}。全体{vote.deputies}人，当时在场{vote.present}人。{describe_vote(vote)}"
    left = f"{item.get_disposition_display() or '尚待表决'}。" if result.is_open else ""
    is_put_off = item.post and result.empty and item.disposition == Disposition.DEFERRED
    if is_put_off and not result.is_open and not facts.has_former_wording:
        left = "大会决定，不足的名额在下一次会议上另行选举。"
    if outcome := describe_outcome(result) + left:
        yield f"结果：{outcome}"
    yield from item.notes.splitlines()


def _inquiries(facts: MeetingFacts) -> Iterator[str]:
    rows = Inquiry.objects.counted().filter(
        township=facts.event.township_id, asked_on__range=facts.days
    )
    for row in rows.select_related("deputy"):
        asker = f"{row.deputy or ''}代表"
        yield f"{asker}{row.get_kind_display()}{row.organ}：{end_sentence(row.question)}"
        is_answered = row.answer and (row.answered_on or facts.days[1]) <= facts.days[1]
        yield (
            f"{row.answered_by or row.organ}答复：{end_sentence(row.answer)}"
            if is_answered
            else "会上未答复。"
        )


def build_attendance_list(facts: MeetingFacts) -> MeetingDraft:
    sittings = facts.timetable.general if len(facts.timetable.general) > 1 else []
    marks = {row.who: row.get_presence_display() for row in facts.roll}
    rows = [
        (
            facts.names[pk],
            marks.get(pk, "未说明"),
            *("√" if pk in facts.timetable.rolls[sitting.pk] else "" for sitting in sittings),
        )
        for pk in sorted(facts.members)
    ]
    listed = table(("姓名", "到会情况", *map(str, sittings)), rows)
    return MeetingDraft(
        title=facts.title("出席情况表"),
        subtitle=f"（{facts.span}）",
        body=facts.text("attendance", {"出席情况": f"{_describe_attendance(facts)}\n{listed}"}),
    )


def build_subsidy_list(facts: MeetingFacts) -> MeetingDraft:
    payments = [row for row in list_payments(facts.event) if row.standing in STANDS]
    rows = [
        (facts.names.get(row.deputy_id or 0, ""), row.days or "", row.rate or "", row.amount or "")
        for row in payments
    ]
    listed = table(("姓名", "误工天数", "标准（元/天）", "金额（元）"), rows)
    listed += "".join(f"\n{row.deputy}：{row.deduction_note}。" for row in payments if row.deducted)
    return MeetingDraft(
        title=facts.title("误工补贴清单"),
        subtitle=f"（{facts.span}）",
        body=facts.text(
            "subsidies", {"清单": f"共{len(rows)}人，合计{total(payments):,.2f}元。\n{listed}"}
        ),
    )

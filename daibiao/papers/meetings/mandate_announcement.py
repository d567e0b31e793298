"""Build the announcement (公告) that a deputy's mandate has ended, naming any successor."""

from datetime import date, timedelta

from daibiao.core.people.models import MandateChange
from daibiao.core.people.models.mandates import EndReason, Level
from daibiao.core.people.queries import members_on
from daibiao.core.registers.standing import Standing
from daibiao.lib.date_text import format_day
from daibiao.papers.meetings.drafts import BLANK, MeetingDraft
from daibiao.papers.meetings.facts import term_name

CAUSES: dict[str, str] = {
    EndReason.MOVED: "迁出或者调离本行政区域",
    EndReason.RESIGNED: "辞职被接受",
    EndReason.ABSENT: "未经批准两次不出席本级人民代表大会会议",
    EndReason.RECALLED: "被罢免",
    EndReason.NATIONALITY: "丧失中华人民共和国国籍",
    EndReason.RIGHTS: "依照法律被剥夺政治权利",
    EndReason.CAPACITY: "丧失行为能力",
}
LAW = "《中华人民共和国全国人民代表大会和地方各级人民代表大会代表法》"


def is_announced(row: object) -> bool:
    """Whether the row ends a seat of the town's own congress before the term is over."""
    return (
        isinstance(row, MandateChange)
        and row.level == Level.TOWNSHIP
        and row.reason != EndReason.TERM
        and row.standing == Standing.CONFIRMED
    )


def build_mandate_announcement(change: MandateChange, today: date) -> MeetingDraft:
    """Return the 公告 that a deputy's mandate has ended, naming any successor.

    It is as of its recorded day; without one, as of today and undated.
    """
    town, ended_on = change.township, change.seat_ends_on or today
    day = max(change.announced_on or today, ended_on)
    term = term_name(town.pk, ended_on - timedelta(days=1))
    congress = f"{town.name}{term}人民代表大会"
    if change.reason == EndReason.DIED:
        lines = [f"{congress}代表{change.deputy}去世，其代表资格自然终止。"]
    else:
        cause = CAUSES.get(change.reason, BLANK)
        lines = [f"{congress}代表{change.deputy}，因{cause}，依照{LAW}的有关规定，其代表资格终止。"]
    if change.successor and change.elected_on and change.elected_on <= day:
        lines.append(
            f"{format_day(change.elected_on)}，{change.successor}经补选当选为{congress}代表。"
        )
    if term_name(town.pk, day) == term:
        lines.append(f"{congress}现实有代表{members_on(day, town).count()}名。")
    undated = f"{BLANK}年{BLANK}月{BLANK}日"
    return MeetingDraft(
        title=f"{town.name}人民代表大会\n公告",
        body="\n".join([*lines, "特此公告。"]),
        issuer=f"{town.name}人民代表大会主席团",
        dated=format_day(change.announced_on) if change.announced_on else undated,
    )

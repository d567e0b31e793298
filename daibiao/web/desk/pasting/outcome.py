"""The message that says what was recorded from a pasted text."""

from django.urls import reverse

from daibiao.news.event_types import DISPUTE, STORY_TYPES
from daibiao.office.entries.event_standing import is_planned
from daibiao.office.entries.register_row import RegisterRow
from daibiao.office.entries.roll import tally_of
from daibiao.papers.binder.sheets import describe_day
from daibiao.records.activities.event_types import REPORT
from daibiao.web.desk.pasting.pasted_event import PastedEvent

PLANNED = "现在是计划，不计入统计；办完以后把接龙或信息稿粘贴进来，或者点名。"


def describe_recorded(pasted: PastedEvent, entry: RegisterRow) -> str:
    """Return the message that says what was saved from a pasted text, and what was left out."""
    event = entry.shared
    if pasted.kind == DISPUTE:
        return f"已把“{entry.row.title}”记为事例，写进报告。再登记这起纠纷，才计入纠纷统计。"
    if pasted.is_story:
        part = STORY_TYPES[pasted.kind].label
        return (
            f"已把“{entry.row.title}”记入简报信息，作为“{part}”方面的事例写进报告，不算一次活动。"
        )
    facts = [f"{describe_day(event)}{event.hours} {event.place}".strip(), *_counts(pasted, entry)]
    done = "已并入" if pasted.same else "已登记"
    sentences = [f"{done}“{event.title}”：{'，'.join(filter(None, facts))}。"]
    if is_planned(entry):
        sentences.append(PLANNED)
    if pasted.kind == REPORT and not pasted.form.reporting_deputies:
        sentences.append("没有写谁述职，不计入代表个人的述职次数。")
    if lines := pasted.form.unidentified_lines:
        waits = entry.shared.unclear_replies.filter(is_settled=False).exists()
        fate = "没有看明白，留在“谁回了话”里" if waits else "称呼没有选是哪位代表，没有计入"
        sentences.append(f"有{len(lines)}处{fate}。")
    if lost := pasted.lost_headings:
        labels = "、".join(f"“{heading}”" for heading in lost)
        sentences.append(f"这本台账没有{labels}一栏，没有登记。")
    return "".join(sentences)


def dispute_address(story: RegisterRow) -> str:
    """Return the URL of the new-dispute form, prefilled from a recorded news item."""
    return reverse("row-new", args=["disputes"], query={"from": f"{story.slug}:{story.row.pk}"})


def _counts(pasted: PastedEvent, entry: RegisterRow) -> list[str]:
    entry.row.refresh_from_db()  # the roll may have filled its count
    tally, field = tally_of(entry.shared), entry.register.head_count_field
    counts = {
        "代表{}名": entry.shared.head_count(getattr(entry.row, field)) if field else None,
        "请假{}人": tally.leave,
        "照片{}张": len(pasted.form.cleaned_data["photos"]),
    }
    return [words.format(str(count)) for words, count in counts.items() if count]

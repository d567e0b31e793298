"""Build the decision (表彰决定) that names everybody who received an award together."""

from collections import defaultdict

from daibiao.core.people.models import Award
from daibiao.lib.numerals import in_chinese
from daibiao.papers.meetings.drafts import BLANK, MeetingDraft, day_or_blank


def build_commendation(award: Award) -> MeetingDraft:
    """Return the 表彰决定 listing all awards of the same day and body, grouped by award title."""
    together = Award.objects.counted().filter(
        township=award.township_id, awarded_on=award.awarded_on, body=award.body
    )
    names: dict[str, list[str]] = defaultdict(list)
    for awarded in together.select_related("deputy").order_by("pk"):
        names[awarded.title].append(awarded.collective or str(awarded.deputy or BLANK))
    lines = ["为表彰先进，激励各级人大代表依法履职，经研究，决定对下列集体或个人予以表彰："]
    for number, (title, commended) in enumerate(names.items(), 1):
        lines += [f"{in_chinese(number)}、{title}", "、".join(commended)]
    lines.append("希望受到表彰的集体和个人珍惜荣誉，再接再厉，更好地发挥模范带头作用。")
    return MeetingDraft(
        title=f"关于表彰{'、'.join(names)}的决定",
        body="\n".join(lines),
        issuer=award.body or BLANK,
        dated=day_or_blank(None if award.month_only else award.awarded_on),
    )

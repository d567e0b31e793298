"""Columns that several event registers share."""

from __future__ import annotations

from daibiao.registers.columns import Column

HOURS = Column(
    field="event__hours",
    heading="集合时间",
    aside=True,
    example="上午9:00",
    help="代表的手机首页上写着",
)
CAMPAIGN = Column(
    field="event__campaign",
    name_of="campaign",
    heading="所属专项",
    also=("专项活动", "所属活动"),
    aside=True,
    recalled="campaigns",
)
INDUSTRY = Column(
    field="event__industry",
    name_of="industry",
    heading="涉及产业",
    also=("产业",),
    aside=True,
    recalled="industries",
)
REMARK = Column(field="event__remark", heading="备注", also=("说明",))

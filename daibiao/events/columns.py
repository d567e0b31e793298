"""Columns that several event registers share."""

from __future__ import annotations

from daibiao.registers.columns import Column

HOURS = Column(
    field="event__hours",
    heading="集合时间",
    hidden_in_list=True,
    example="上午9:00",
    help="代表的手机首页上写着",
)
CAMPAIGN = Column(
    field="event__campaign",
    name_of="campaign",
    heading="所属专项",
    aliases=("专项活动", "所属活动"),
    hidden_in_list=True,
    suggestion_group="campaigns",
)
INDUSTRY = Column(
    field="event__industry",
    name_of="industry",
    heading="涉及产业",
    aliases=("产业",),
    hidden_in_list=True,
    suggestion_group="industries",
)
REMARK = Column(field="event__remark", heading="备注", aliases=("说明",))

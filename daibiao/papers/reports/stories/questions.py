"""What the parts of a story are called for each register, with an example of each."""

from daibiao.papers.reports.stories.story import INSPECTIONS, MATTERS, WHOLE, Story

Questions = dict[str, tuple[str, str]]

_OF_INSPECTION: Questions = {
    "situation": ("看了什么", "代表们查看了蓄水池的消毒设备，询问了入夏以来的水压"),
    "problem": ("发现的问题（一行一条）", "下湾村三组傍晚经常断水"),
    "action": ("意见建议（一行一条）", "更换老化管道"),
    "result": ("结果或下一步", "水利站8月底完成更换，供水已经正常"),
}
_OF_EVENT: Questions = {
    "situation": ("活动经过", "代表们在村口的大树下和20多位村民聊了一下午"),
    "problem": ("看到、听到了什么", "有村民反映村口的路灯坏了"),
    "action": ("说了什么、做了什么", "代表当场联系供电所"),
    "result": ("结果或下一步", "12盏路灯已全部修好"),
}
_OF_MATTER: Questions = {
    "problem": ("什么问题", "流转合同到期，地埂界线说不清"),
    "action": ("怎么办的", "农业农村中心组织双方现场丈量"),
    "result": ("结果怎样", "界线已经确认"),
}
_EVENTS = frozenset(
    {"activities", "trainings", "sessions", "receptions", "deputy-reports", "presidium-meetings"}
    | {"special-reports", "appraisals"}
)
_MATTERS = frozenset(
    {"opinions", "suggestions", "bills", "disputes", "livelihood-projects", "supervised-projects"}
)


def questions_for(register_slug: str, story: Story | None = None) -> Questions:
    """Map each input on a record (problem, action, result…) to its (label, example text).

    Most registers have only a result. A matter whose `story` has a ready-made sentence gets an
    input for it too, so that it can be corrected.
    """
    if register_slug in MATTERS and story and story[WHOLE]:
        return {WHOLE: ("报告里的整句话（清空后按下面几格写）", "便桥已于5月修好"), **_OF_MATTER}
    if register_slug == INSPECTIONS:
        return _OF_INSPECTION
    if register_slug in _EVENTS | _MATTERS:
        return _OF_EVENT if register_slug in _EVENTS else _OF_MATTER
    return {"result": ("结果或成效", "翻修了屋顶，雨天也能开放")}

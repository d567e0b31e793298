"""Labels and examples for the inputs on a record's situation, problem, action and result."""

from collections.abc import Mapping
from dataclasses import dataclass, field

Questions = Mapping[str, tuple[str, str]]

USUAL_LABELS = {"situation": "经过", "problem": "问题", "action": "做法", "result": "结果"}


@dataclass(frozen=True)
class StoryForm:
    """The texts (problem, result…) that the clerk may write on a record, with label and example.

    `labels` name a text in the record's description, where that differs from `USUAL_LABELS`.
    """

    questions: Questions
    labels: Mapping[str, str] = field(default_factory=dict)


RESULT_ONLY = StoryForm({"result": ("结果或成效", "翻修了屋顶，雨天也能开放")})
EVENT_STORY = StoryForm(
    {
        "situation": ("活动经过", "代表们在村口的大树下和20多位村民聊了一下午"),
        "problem": ("看到、听到了什么", "有村民反映村口的路灯坏了"),
        "action": ("说了什么、做了什么", "代表当场联系供电所"),
        "result": ("结果或下一步", "12盏路灯已全部修好"),
    }
)
MATTER_STORY = StoryForm(
    {
        "problem": ("什么问题", "流转合同到期，地埂界线说不清"),
        "action": ("怎么办的", "农业农村中心组织双方现场丈量"),
        "result": ("结果怎样", "界线已经确认"),
    }
)
WHOLE_SENTENCE_QUESTION = ("报告里的整句话（清空后按下面几格写）", "便桥已于5月修好")

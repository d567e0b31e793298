"""The optional rules that fill a field from somewhere other than its own cell."""

from collections.abc import Collection
from dataclasses import dataclass, field
from typing import Any

# The names are stored in plans. A name may be followed by ":" and a field or a register.
RULE_LABELS = {
    "title": "{}取自标题、表名或表头上方的文字",
    "sections": "{}取自各段的小标题",
    "carry": "{}空着的，按上一行登记",
    "related": "有关内容同时登记到{}",
    "roll": "应到、实到人数和请假名单登记到考勤",
    "visits": "各列的走访日期逐次登记到走访记录",
    "equipment": "列出的设施逐件登记到设施台账",
    "budgets": "各家的活动经费登记为本年的经费预算",
    "activities": "签到的各次活动登记到活动记录",
    "each_sum": "各次会议或各月的金额分别登记为一笔",
    "each_deputy": "一格里的几位代表分别登记",
    "each_payee": "一格里的几位领款人分别登记为一笔",
    "each_board": "一格里的几块制度牌分别登记",
    "each_thing": "一格里的几件设施分别登记",
    "successors": "终止资格和随后补选的两行合为一条",
    "one_day": "一天的各项日程合为一次活动",
    "continuations": "只写事项的续行并入上一条",
    "attendee_rows": "一人一行的同一次活动合为一条",
    "opening_balance": "表头上方的上年结转登记为第一笔",
    "nil_rows": "写明“无”的行、只写单位的行不登记",
    "repeats": "写明重复反映或测试的行不计数",
    "reversals": "冲销的账目、余额未变的行不重复计数",
    "not_held": "写明未举行或没有人数的活动不计数",
    "blank_is_no": "只打勾的列，空格读作“否”",
    "starred": "名单里带记号或注明“代表”的人读作代表",
    "ticks": "几个打勾的列读作同一栏的选项",
    "parts": "分项的数字相加",
    "signatures": "签了名的读作到会",
    "more_leave": "病假、事假的人数相加",
    "also_township": "兼任上级代表的同时登记为本级代表",
    "several_numbers": "一格里的几个编号分别登记",
    "second_state": "结果栏没写明的，参考另一状态栏",
    "withdrawals": "其他栏写明的撤回、合并、终止照此登记",
    "implied_choice": "空着的选项按相关栏目的写法补上",
    "dated_words": "日期和文字写在一格的分开读",
    "counts_in_words": "数字栏、结果栏里的叙述读作数量或结果",
    "progress": "办理进展参考备注和带日期的说明",
    "dated_steps": "从答复、反馈等情况里读出已办和日期",
    "matter_kinds": "各行按事由分为群众意见和矛盾纠纷，登记到各自的台账",
    "event_kinds": "各行按名称认定活动类型，登记到各自的台账",
    "participants": "参加人员里的代表记为到场",
    "place_in_title": "地点取自活动名称",
    "reception_hours": "读出日期旁的时段",
    "member_roles": "组长、副组长取自成员名单的注明",
    "unit_roles": "一格里的主办、协办单位分开登记",
    "mediating_deputies": "参与调解的代表取自调解人名单",
    "between_sessions": "按编号区分会议期间和闭会期间",
}


@dataclass
class ColumnRuleSet:
    """Which named import rules may run (all, if `enabled` is None), and which were applied."""

    enabled: Collection[str] | None = None
    disabled: Collection[str] = ()
    applied: dict[str, Any] = field(default_factory=dict)

    def allows(self, name: str) -> bool:
        return name not in self.disabled and (self.enabled is None or name in self.enabled)

    def use(self, name: str, value: Any = None) -> bool:
        """Return whether the rule may run, and if so record it as applied."""
        if self.allows(name):
            self.applied.setdefault(name, value)
        return name in self.applied

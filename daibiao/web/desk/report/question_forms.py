"""Forms for what no register records: the town's five yearly questions, and a deputy's two."""

from collections.abc import Sequence
from typing import Any

from django import forms

from daibiao.papers.reports.drafts.sentences import plain_text
from daibiao.papers.reports.editing.from_records.past_texts import answers_in_past_reports
from daibiao.papers.reports.facts.material import NamesResident, last_years_answers
from daibiao.papers.reports.facts.rendering import PatternRenderer
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.writing.outlines import year_plan
from daibiao.papers.reports.writing.sentences.answer_frames import answer_frames
from daibiao.papers.reports.writing.sentences.catalogue import highlight_of, subjects
from daibiao.web.office_wording import worded

MAX_NAME_LENGTH = 30
MAX_ANSWER_LENGTH = 300
MAX_HIGHLIGHTS = 4
MAX_HIGHLIGHTS_OFFERED = 8
# These are proposed again as they are; the others are of their year and only shown.
STANDING_ANSWERS = ("year.goal", "year.practice")
SHORTCOMINGS = "year.shortcomings"
TICKED_SHORTCOMINGS = "usual_shortcomings"  # stored as lines of SHORTCOMINGS
USUAL_SHORTCOMINGS = (
    "监督的跟踪问效还不够",
    "代表建议的督办力度还需加大",
    "代表联系群众还不够经常",
    "闭会期间的代表活动形式比较单一",
    "代表的履职能力有待提高",
)


def _name(label: str, example: str) -> forms.CharField:
    widget = forms.TextInput({"placeholder": f"如：{example}"})
    return forms.CharField(label=label, max_length=MAX_NAME_LENGTH, required=False, widget=widget)


def _answer(label: str, example: str) -> forms.CharField:
    widget = forms.Textarea({"rows": 2, "placeholder": f"如：{example}"})
    return forms.CharField(label=label, max_length=MAX_ANSWER_LENGTH, required=False, widget=widget)


def _ticks(label: str, choices: dict[str, str]) -> forms.MultipleChoiceField:
    return forms.MultipleChoiceField(
        label=label, choices=choices, required=False, widget=forms.CheckboxSelectMultiple
    )


class StatedFactsForm(forms.Form):
    """Base form for answers typed for a report, by code; `groups` are (heading, fields)."""

    def __init__(self, data: Any, facts: ReportFacts) -> None:
        super().__init__(data, initial={code: fact.value for code, fact in facts.stated.items()})
        self.facts = facts
        self.groups: list[tuple[str, list[forms.BoundField]]] = []

    def _add(self, heading: str, fields: dict[str, forms.Field]) -> None:
        self.fields.update(fields)
        self.groups.append((heading, [self[code] for code in fields]))

    def clean(self) -> None:
        for code, value in [*self.cleaned_data.items()]:
            if isinstance(value, str) and (name := self.facts.residents.find(value)):
                self.add_error(code, str(NamesResident(name)))

    @property
    def values(self) -> dict[str, str]:
        return {
            code: "\n".join(value.splitlines())
            if isinstance(value, str)
            else " ".join(value) or year_plan.NONE_CHOSEN
            for code, value in self.cleaned_data.items()
        }


class DeputyAnswersForm(StatedFactsForm):
    def __init__(self, data: Any, facts: ReportFacts) -> None:
        super().__init__(data, facts)
        deeds = _answer("办成的一两件事", "我多次到水利站反映，三组的水管8月换成了新的")
        intention = _answer("明年想办的一件事", "明年我想把村口到学校的路灯装起来")
        prefix = facts.scope.deputy_prefix
        self._add("请代表用自己的话说", {f"{prefix}deeds": deeds, f"{prefix}intention": intention})


class YearQuestionsForm(StatedFactsForm):
    """The yearly questions for a report: goals, practices, highlights, shortcomings, next year.

    The proposed highlights and next year's directions are preselected until the clerk has chosen.
    `present` are the topics of an open speech or briefing, which are preselected instead.
    """

    def __init__(self, data: Any, facts: ReportFacts, present: Sequence[str] = ()) -> None:
        super().__init__(data, facts)
        planned = present or [
            *year_plan.chosen_highlights(facts),
            *year_plan.chosen_directions(facts),
        ]
        chosen = [key for key in planned if highlight_of(key) and key != year_plan.PRACTICE]
        self._add(f"1. 全{facts.scope.place_word}的目标和今年的提法", {
            "year.goal": _name("发展目标", "果畜强镇、和美青山"),
            "year.wording": _answer("今年的政治提法", "深入学习贯彻党的二十大和二十届历次全会精神"),
        })  # fmt: skip
        self._add("2. 自己的做法", {
            "year.practice": _name("做法的名称", "板凳议事会"),
            "year.practice_note": _answer("今年怎么做的", "每月15日，代表搬着板凳到村口听意见"),
        })  # fmt: skip
        self._add("3. 今年的亮点", {
            year_plan.HIGHLIGHTS: _ticks("重点写哪两三项", self._highlights(chosen)),
            "year.pride": _answer("最满意的事", "柳湾村产业路赶在苹果下树前通了车"),
        })  # fmt: skip
        self._add("4. 不足、困难和请求", {
            TICKED_SHORTCOMINGS: _ticks(
                "工作中的不足（属实的才选）", {words: words for words in USUAL_SHORTCOMINGS}
            ),
            SHORTCOMINGS: _answer("其他不足（一行一条）", "代表小组活动开展得还不平衡"),
            "year.difficulty": _answer("最难的事", "外出务工的代表多，活动不容易凑齐人"),
            "year.request": _answer("请上级帮助的事", "为新任代表安排一次集中培训"),
        })  # fmt: skip
        directions = {
            key: plain_text(PatternRenderer(facts).render(subject.direction))
            for key, subject in subjects().items()
            if subject.direction and key != year_plan.OWN_DIRECTION
        }
        self._add("5. 明年的方向", {
            year_plan.DIRECTIONS: _ticks("选三四项", directions),
            "year.direction": _answer("另外要抓的事", "让板凳议事会走进每个村"),
        })  # fmt: skip
        shortcomings = facts.answer(SHORTCOMINGS).splitlines()
        self.initial = dict(self.initial) | {
            TICKED_SHORTCOMINGS: [line for line in shortcomings if line in USUAL_SHORTCOMINGS],
            SHORTCOMINGS: "\n".join(s for s in shortcomings if s not in USUAL_SHORTCOMINGS),
            year_plan.HIGHLIGHTS: chosen,
            year_plan.DIRECTIONS: [key for key in planned if key in directions],
        }
        self._offer_last_years()
        typed = [code for code, field in self.fields.items() if isinstance(field, forms.CharField)]
        for code, frame in answer_frames(facts.scope, typed).items():
            attributes = {"data-before": frame.before, "data-after": frame.after}
            self.fields[code].widget.attrs.update(attributes)

    @property
    def values(self) -> dict[str, str]:
        values = super().values
        del values[TICKED_SHORTCOMINGS]
        lines = [*self.cleaned_data[TICKED_SHORTCOMINGS], *values[SHORTCOMINGS].splitlines()]
        return values | {SHORTCOMINGS: "\n".join(dict.fromkeys(lines))}

    def _highlights(self, chosen: list[str]) -> dict[str, str]:
        found = year_plan.candidates(self.facts)
        offered = {
            topic.key: f"{worded(subjects()[topic.key].name)}（{'、'.join(topic.reasons)}）"
            for rank, topic in enumerate(found)
            if rank < MAX_HIGHLIGHTS_OFFERED or topic.key in chosen
        }
        return offered | {key: worded(subjects()[key].name) for key in chosen if key not in offered}

    def _offer_last_years(self) -> None:
        is_unanswered = year_plan.DIRECTIONS not in self.facts.stated
        answers = last_years_answers(self.facts.scope)
        is_first_time = is_unanswered and not answers
        found = answers_in_past_reports(self.facts.scope) if is_first_time else {}
        for code, value in found.items():
            if code not in self.facts.stated:
                self.initial[code] = value
                self.fields[code].help_text = "取自以前的报告；今年不再用的，请清空。"
        for code, value in answers.items():
            if isinstance(self.fields.get(code), forms.CharField) and code not in self.facts.stated:
                is_carried = is_unanswered and code in STANDING_ANSWERS
                if is_carried:
                    self.initial[code] = value
                self.fields[code].help_text = (
                    "沿用去年的；今年不再用的，请清空。" if is_carried else f"去年写的是：{value}"
                )

    def clean(self) -> None:
        super().clean()
        values = self.cleaned_data
        if len(values.get(year_plan.HIGHLIGHTS, ())) > MAX_HIGHLIGHTS:
            self.add_error(year_plan.HIGHLIGHTS, f"最多选{MAX_HIGHLIGHTS}项，多了就不突出了。")
        if values.get("year.practice_note") and values.get("year.practice") == "":
            self.add_error("year.practice", "请给这个做法写个名称，它要用作小标题。")

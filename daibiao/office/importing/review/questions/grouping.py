"""Group the rows of an import that raise the same question."""

from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any

from daibiao.office.importing.resolve.question_keys import asks_for_deputies, written_in
from daibiao.office.importing.resolve.verdicts import ImportVerdict, RowProblem
from daibiao.office.parsing.lines import ProblemSeverity
from daibiao.office.parsing.yes_or_no import SECRET
from daibiao.records.catalogue import BY_CODE

MAX_LISTED_SUGGESTIONS = 4  # suggestions that are named where each row has its own
MAX_LISTED_WORDINGS = 12
PER_ROW_LABEL = "按各行的建议"


@dataclass(slots=True)
class GroupedQuestion:
    """One import question with all the rows that raise it; `first` is the first such row."""

    first: RowProblem
    file: str
    sheet: str
    rows: int = 0
    answered: int = 0
    backed: int = 0
    suggested: Counter[str] = field(default_factory=Counter)
    evidence: str = ""
    wordings: Counter[tuple[str, str]] = field(default_factory=Counter)  # words and their effect
    totals: list[str] = field(default_factory=list)  # head counts that are not of deputies alone

    @property
    def mark(self) -> str:
        return self.first.question

    def add(self, asked: RowProblem) -> None:
        self.rows += 1
        self.answered += asked.answered
        if asks_for_deputies(asked.problem):
            self.totals.append(asked.problem.text)
        if asked.problem.group:
            self.wordings[asked.problem.written, asked.problem.effect] += 1
        if asked.suggestion is not None:
            self.suggested[asked.suggestion] += 1
            self.backed += bool(asked.problem.evidence)
            self.evidence = self.evidence or asked.problem.evidence or ""

    @property
    def message(self) -> str:
        """The question's text; for guessed values it lists each wording, its result and rows."""
        problem = self.first.problem
        if len(self.totals) > 1:
            more = "等" if self.totals[MAX_LISTED_WORDINGS:] else ""
            return (
                f"{len(self.totals)}行的人数（{'、'.join(self.totals[:MAX_LISTED_WORDINGS])}{more}）"
                "多于在任的代表，或含有群众、干部。其中代表几名？各行不同的请逐行答，不清楚的留空。"
            )
        if not self.wordings:
            return problem.message
        listed = self.wordings.most_common(MAX_LISTED_WORDINGS)
        more = f"，共{len(self.wordings)}种" if len(self.wordings) > len(listed) else ""
        if not problem.written:
            effects = "、".join(f"{effect}（{rows}行）" for (_, effect), rows in listed)
            return f"{problem.text}：{effects}{more}"
        heading = "".join(self.first.column.split())
        heading = heading or BY_CODE[self.first.register].column(problem.field).heading
        if len(self.suggested) == 1:
            words = "、".join(f"{words}（{rows}行）" for (words, _), rows in listed)
            return f"“{heading}”：{words}{more} → {problem.effect}"
        each = "；".join(f"{words}（{rows}行）→ {effect}" for (words, effect), rows in listed)
        return f"“{heading}”：{each}{more}"

    @property
    def message_with_own_heading(self) -> str:
        """The question, with the table's heading in place of the register's."""
        first, heading = self.first, "".join(self.first.column.split())
        if not heading or self.wordings or first.problem.key:
            return self.message
        if first.problem.field == SECRET:
            return self.message  # under 是否愿意公开 the answer 是 would seem to mean the opposite
        columns = BY_CODE[first.register].columns
        ours = next((c.heading for c in columns if c.field == first.problem.field), heading)
        return self.message.replace(f"“{ours}”", f"“{heading}”", 1)

    @property
    def is_open(self) -> bool:
        """Whether at least one row still needs an answer."""
        return self.first.problem.kind is not ProblemSeverity.REPAIRED and self.answered < self.rows

    @property
    def suggestion(self) -> str | None:
        """The suggestion as text, or the commonest ones if the rows differ."""
        words = [word for word, _ in self.suggested.most_common()]
        if len(words) < 2:
            return words[0] if words else None
        more = " 等" if words[MAX_LISTED_SUGGESTIONS:] else ""
        return f"{PER_ROW_LABEL}：{'、'.join(words[:MAX_LISTED_SUGGESTIONS])}{more}"

    def as_json(self) -> dict[str, Any]:
        problem = self.first.problem
        return {
            "question": self.mark,
            "register": self.first.register,
            "column": self.first.column,
            "written": written_in(problem),
            "kind": str(problem.kind),
            "code": problem.code,
            "message": self.message,
            "suggestion": self.suggestion,
            "evidence": self.evidence or None,
            "rows": self.rows,
        }


class GroupedQuestions:
    """The questions of an import, with the rows that raise the same question grouped."""

    def __init__(self) -> None:
        self._by_mark: dict[str, GroupedQuestion] = {}

    def add(self, file: str, sheet: str, asked: RowProblem) -> None:
        mark = asked.question
        if mark not in self._by_mark:
            self._by_mark[mark] = GroupedQuestion(asked, file, sheet)
        self._by_mark[mark].add(asked)

    def __iter__(self) -> Iterator[GroupedQuestion]:
        """Iterate over the questions, those that block most rows first."""
        return iter(sorted(self._by_mark.values(), key=lambda question: -question.rows))


def group_questions(verdict: ImportVerdict) -> GroupedQuestions:
    questions = GroupedQuestions()
    for file in (*verdict.files, *verdict.along):
        for sheet in file.sheets:
            for asked in sheet.problems:
                questions.add(file.path, sheet.sheet, asked)
    return questions

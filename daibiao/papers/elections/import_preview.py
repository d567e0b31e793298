"""The previewed rows of an election import, with the questions to answer before writing."""

from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, field
from typing import Any

SKIP = ("skip", "这一行不导入")


@dataclass(frozen=True)
class ListQuestion:
    """A question about a row of an imported election list.

    `choices` are (value, label); `likely` is the preselected value.
    """

    name: str
    words: str
    choices: tuple[tuple[str, str], ...]
    likely: str = ""


@dataclass(frozen=True)
class PreviewEntry:
    """One previewed row of an imported election list, with the `values` to be written.

    `words` summarises the row; `notes` do not block the import.
    """

    sheet: str
    line: int
    title: str
    words: str
    values: Mapping[str, Any]
    questions: Sequence[ListQuestion] = ()
    notes: Sequence[str] = field(default_factory=list)

    def as_json(self) -> dict[str, Any]:
        return asdict(self)


def entry_from_json(stored: Mapping[str, Any]) -> PreviewEntry:
    """Rebuild an entry from the output of `PreviewEntry.as_json`."""
    questions = [
        ListQuestion(
            question["name"],
            question["words"],
            tuple(map(tuple, question["choices"])),
            question["likely"],
        )
        for question in stored["questions"]
    ]
    return PreviewEntry(**{**stored, "questions": questions})


def find_unanswered(entry: PreviewEntry, answers: Mapping[str, str]) -> list[ListQuestion]:
    """Return the entry's questions whose answer is missing or not among their choices."""
    return [
        question
        for question in entry.questions
        if answers.get(question.name) not in {value for value, _ in question.choices}
    ]


def is_skipped(answers: Mapping[str, str]) -> bool:
    return SKIP[0] in answers.values()

"""Print checked sentences, alike for `draft --answer` and `verify`."""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from daibiao.ops.output import print_line, progress
from daibiao.papers.reports.check_results import (
    CheckedSentence,
    CheckedValue,
    ProblemLevel,
    VerdictCounts,
)

_LEVEL_WORDS = {ProblemLevel.ERROR: "错误", ProblemLevel.LOOK: "要看"}


def number_facts(sentences: Iterable[CheckedSentence], known: Mapping[str, int]) -> dict[str, int]:
    """Return the numbers of a sheet by key, and further ones for the facts that it lacks."""
    numbers, last = dict(known), max(known.values(), default=0)
    for fact in (fact for sentence in sentences for fact in sentence.facts):
        if fact.key not in numbers:
            last += 1
            numbers[fact.key] = last
    return numbers


def facts_json(sentences: Iterable[CheckedSentence], numbers: Mapping[str, int]) -> list[Any]:
    texts = {numbers[fact.key]: fact.text for one in sentences for fact in one.facts}
    return [{"id": number, "text": text} for number, text in sorted(texts.items())]


def sentence_json(sentence: CheckedSentence, numbers: Mapping[str, int]) -> dict[str, Any]:
    addresses = dict.fromkeys(fact.address for fact in sentence.facts if fact.address)
    return {
        "text": sentence.text,
        "facts": [numbers[fact.key] for fact in sentence.facts],
        "found": [numbers[fact.key] for fact in sentence.facts if fact.key in sentence.found],
        "values": [_value_json(value) for value in sentence.values],
        "problems": [
            {
                "level": problem.level.value,
                "words": sentence.words_of(problem) or sentence.text,
                "message": problem.message,
            }
            for problem in sentence.problems
        ],
        "figures": [fact.total.code for fact in sentence.facts if fact.total and fact.total.code],
        "rows": [{"register": slug, "id": key} for slug, key in addresses],
    }


def _value_json(value: CheckedValue) -> dict[str, str]:
    return {
        "words": value.words,
        "verdict": value.verdict.value,
        "linked_by": value.linker.value,
        "recorded": value.recorded,
        "correction": value.correction,
    }


def print_check(sentences: Sequence[CheckedSentence]) -> None:
    """Print the counts, and on standard error each problem and what was not compared."""
    errors, looks = (
        sum(sentence.level is level for sentence in sentences) for level in ProblemLevel
    )
    cited = sum(bool(sentence.facts) for sentence in sentences)
    print_line(f"共{len(sentences)}句，{cited}句有依据；{errors}句有错误，{looks}句要看")
    if found := sum(bool(sentence.found) for sentence in sentences):
        print_line(f"{found}句的依据是程序照文字找到的")
    print_line(f"{VerdictCounts.of(sentences)}；意思是否属实，请通读")
    for sentence in sentences:
        for problem in sentence.problems:
            progress(f"{_LEVEL_WORDS[problem.level]}  {sentence.text}  {problem.message}")
    if uncompared := [value.words for sentence in sentences for value in sentence.uncompared]:
        progress(f"没能核对  {'、'.join(uncompared)}")

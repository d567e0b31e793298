"""Count only the rows that a sentence speaks of: 走访联系户, 小组活动.

`figure_words.txt` lets such a word stand beside the figure of all rows, because in many offices
all rows are of that kind. Only the records can tell.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from daibiao.figures.codes import AND, base_of, figure_of, filtered_code, filters_of, parts_of
from daibiao.figures.comparisons import AGAINST, SHARE_OF
from daibiao.figures.subsets import AMONG, Among
from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.figure_matching.matching.result import Binding
from daibiao.papers.reports.figure_matching.narrowing.training_hosts import HOSTS


@dataclass(frozen=True)
class Narrowing:
    """How a text names a subset: by a `meaning` of the claim, or by `words` in its clause.

    The words may also reach from an earlier clause. A clause with `wider` words is about all rows,
    and so is a figure that is filtered by the column `implied_by`.
    """

    among: Among
    meaning: str
    wider: str
    words: str = ""
    implied_by: str = ""


# The lexicon reads 走访联系户 as 走访联系 and 户, and 小组活动 as 活动: hence the patterns.
_NARROWINGS = (
    Narrowing(Among.NEEDY, "困难户", wider="群众|选民|农户|联系户"),
    Narrowing(
        Among.CONTACTS,
        "联系户",
        wider="群众|选民|农户|村民|居民|代表",
        words="(?:联系|帮联|结对|帮扶|挂联|包联)(?:户(?![数次])|对象)",
    ),
    Narrowing(
        Among.GROUPS,
        "小组",
        wider="代表活动|履职活动|各类|主席团",
        words="小组(?!(?:活动)?[为等])",
        implied_by="organiser",
    ),
    Narrowing(Among.HOMES, "代表之家", wider="群众意见|举办|走访", implied_by="home"),
    Narrowing(Among.SESSIONS, "人代会", wider="活动|闭会"),
    Narrowing(Among.KEY_PROJECTS, "重点项目", wider="视察|调研|检查"),
    Narrowing(Among.LIVELIHOOD, "民生实事", wider="视察|调研|检查"),
)
_CLAUSE_END = lazy_re("[，,。；;：！？（）\n]")
_PHRASE_END = lazy_re("[、和及并，,。；;：！？（）\n]")
_SENTENCE_END = lazy_re("[。；;！？\n]")
SUMMARY_TRAININGS = "training.seed_sentence"
_MAX_CONTEXT = 80  # characters


def name_subsets(text: str, bindings: Sequence[Binding]) -> list[Binding]:
    """Return the bindings, each narrowed to the subset that its clause names.

    Where only earlier words name one, it is the second reading, and both must agree.
    """
    by_start = _narrowed(text, bindings)
    return [by_start.get(binding.slot.start, binding) for binding in bindings]


def _narrowed(text: str, unordered: Sequence[Binding]) -> dict[int, Binding]:
    """Return the bindings that are or may be of a subset, by their offsets."""
    bindings = sorted(unordered, key=lambda binding: binding.slot.start)
    narrowed = {}
    last: dict[str, tuple[Narrowing, bool]] = {}  # by register; whether the subset was certain
    subsets: dict[str, str] = {}  # what each figure of the paragraph has become
    for index, binding in enumerate(bindings):
        before = bindings[index - 1] if index else None
        if before and "\n" in text[before.slot.end : binding.slot.start]:
            last, subsets, before = {}, {}, None
        # That figure is defined by the categories of its sentence alone.
        if (
            not binding.figure
            or binding.session_parts
            or base_of(binding.code) == SUMMARY_TRAININGS
        ):
            continue
        if found := _find_subset(text, bindings, index, last.pop(binding.register, None)):
            last[binding.register] = found
            narrowed[binding.slot.start] = _with_subset(binding, found, subsets)
        subsets[binding.code] = narrowed.get(binding.slot.start, binding).code
    return narrowed


def _find_subset(
    text: str, bindings: Sequence[Binding], index: int, earlier: tuple[Narrowing, bool] | None
) -> tuple[Narrowing, bool] | None:
    """Return the subset that the number may be of, and whether it certainly is."""
    binding, clause = bindings[index], _own_clause(text, bindings, index)
    meanings = binding.claim.meanings | binding.claim.later_meanings if binding.claim else ()
    possible = [one for one in _NARROWINGS if _subset_code(binding.code, one)]
    for one in possible:
        if one.meaning in meanings or (one.words and re.search(one.words, clause)):
            return one, not _is_one_of_several(one, clause)
    if earlier and earlier[0] in possible and _is_about_the_same_rows(binding, clause):
        return earlier
    start = binding.slot.start
    lead = _SENTENCE_END.split(text[max(0, start - _MAX_CONTEXT) : start])[-1]
    for one in possible:
        is_named = (earlier and earlier[0] is one) or (one.words and re.search(one.words, lead))
        if is_named and not re.search(f"全[镇乡]|{one.wider}", clause):
            return one, False
    return None


def _is_one_of_several(narrowing: Narrowing, clause: str) -> bool:
    """Whether it stands in a list: 主席团和代表小组, 重点项目、民生实事."""
    word = narrowing.meaning
    return bool(re.search(f"[^#][和及与、][各人大代表]*{word}|{word}(?:活动)?[和及与、]", clause))


def _is_about_the_same_rows(binding: Binding, clause: str) -> bool:
    """Whether it is a part of the number before, its participants, or a comparison with it."""
    if binding.says_total or binding.claim is None or "各类" in clause:
        return False
    return binding.claim.is_part or AGAINST in binding.code or "attendances" in binding.code


def _own_clause(text: str, bindings: Sequence[Binding], index: int) -> str:
    """Return the words around a number, up to a stop or the neighbouring numbers."""
    slot = bindings[index].slot
    first = bindings[index - 1].slot.end if index else 0
    last = bindings[index + 1].slot.start if index + 1 < len(bindings) else len(text)
    before = _CLAUSE_END.split(text[max(first, slot.start - _MAX_CONTEXT) : slot.start])[-1]
    after = _PHRASE_END.split(text[slot.end : min(last, slot.end + _MAX_CONTEXT)])[0]
    return f"{before}#{after}"


def _with_subset(
    binding: Binding, found: tuple[Narrowing, bool], subsets: Mapping[str, str]
) -> Binding:
    """A share or an average is divided by its base as the paragraph has counted that."""
    narrowing, is_certain = found
    counted, sign, other = _subset_code(binding.code, narrowing).partition(AGAINST)
    base = other.removeprefix(SHARE_OF)
    code = counted + sign + other.removesuffix(base) + subsets.get(base, base)
    if not is_certain:
        alternatives = (*binding.alternatives, code)
        return replace(
            binding, second_reading=binding.second_reading or code, alternatives=alternatives
        )
    second = _subset_code(binding.second_reading, narrowing) or binding.second_reading
    return replace(
        binding, figure=code, second_reading=second, alternatives=(binding.code,), wider=binding
    )


def _subset_code(code: str, narrowing: Narrowing) -> str:
    """Return the code of that subset of a figure, sum or comparison; "" if it has none."""
    counted, sign, other = code.partition(AGAINST)
    parts = []
    for part in parts_of(counted):
        filters = {only.column.field: only.value for only in filters_of(part)}
        narrowed = filtered_code(part, filters | {AMONG.field: narrowing.among})
        if narrowed == part or narrowing.implied_by in filters or base_of(part) == HOSTS:
            return ""
        parts.append(narrowed)
    subset = AND.join(parts) + sign + other
    return subset if figure_of(subset) else ""

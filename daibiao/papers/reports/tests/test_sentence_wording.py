"""The words of a sentence that go beyond its facts, as tables of cases. They need no database."""

from collections.abc import Iterable

import pytest

from daibiao.papers.reports.check_results import NEWS_LABEL, Fact, ProblemLevel, SentenceProblem
from daibiao.papers.reports.checking import wording

SQUARE = "路灯安装已经完工，文化广场完成工程量的70%。"
CANAL = "6月12日，18名代表视察了灌渠，提出清理淤泥的意见"
OPEN_MATTER = Fact(
    key="a", text="《关于硬化村道的建议》正在办理", is_unsolved=True, address=("suggestions", 1)
)
SOLVED_MATTER = Fact(key="b", text="蓄水池已修好", address=("opinions", 2))


def quoted(text: str, problems: Iterable[SentenceProblem]) -> list[str]:
    return [text[problem.start : problem.end] for problem in problems]


@pytest.mark.parametrize(
    ("text", "words"),
    [
        ("代表视察了灌渠，提出清淤的意见。", []),
        ("代表视察了灌渠，新建了冷库、大棚和鱼塘。", ["新建了冷库、大棚和鱼塘"]),
        ("代表视察了灌渠，并依法质询。", ["并依法质询"]),
        ("代表对照《水法》视察了灌渠。", ["《水法》"]),
    ],
)
def test_words_that_the_facts_lack(text: str, words: list[str]) -> None:
    assert quoted(text, wording.word_problems(text, CANAL)) == words


@pytest.mark.parametrize(
    ("text", "cited", "words"),
    [
        ("代表们走遍了田间地头。", CANAL, []),
        ("这项工作受到县里表彰。", CANAL, ["表彰"]),
        ("这项工作受到县里表彰。", "县里充分肯定", []),
        ("代表开展了专题询问。", "县里充分肯定", ["专题询问"]),
        ("学习了《中华人民共和国代表法》。", "学习代表法", []),
        ("学习了《监督法》。", "学习代表法", ["《监督法》"]),
    ],
)
def test_a_retelling_adds_no_honour_power_or_title(text: str, cited: str, words: list[str]) -> None:
    assert quoted(text, wording.claim_problems(text, cited)) == words


@pytest.mark.parametrize(
    ("text", "item", "words"),
    [
        ("村道已经完工。", "村道正在施工。", ["村道已经完工"]),
        ("村道已经完工。", "村道已于5月完工。", []),
        ("村道已经完工。", "村道正在施工。蓄水池已建成。", ["村道已经完工"]),
        ("文化广场也已建成投用。", SQUARE, ["文化广场也已建成投用"]),
        ("路灯已经完工。", SQUARE, []),
        ("文化广场已建成。", f"{SQUARE}年底，文化广场建成投用。", []),
        ("增设了加压泵。", "代表们建议增设2台加压泵。", ["增设了加压泵"]),
        ("增设了加压泵。", "代表们建议增设加压泵，水利站随即增设2台。", []),
        ("增设了加压泵。", "水利站按建议增设了2台加压泵。", []),
        ("代表建议增设了一项议程。", "代表建议增设一项议程。", []),
        ("村道预计年底完工。", "村道正在施工。", []),
        ("代表表示满意。", "代表听取了答复。", ["代表表示满意"]),
        ("代表表示满意。", "代表对答复很满意。", []),
    ],
)
def test_done_or_satisfied_needs_the_news_item(text: str, item: str, words: list[str]) -> None:
    facts = [Fact(key="n", text=NEWS_LABEL + item)]
    assert quoted(text, wording.undone_problems(text, facts)) == words


@pytest.mark.parametrize(
    ("text", "has_value", "is_shown"),
    [
        ("我们将继续依法履职。", False, False),
        ("代表视察了灌渠。", True, False),
        ("新建了冷库和大棚。", False, True),
        ("冷库和大棚有3座。", True, True),
        ("代表依法质询。", False, True),
    ],
)
def test_a_sentence_without_facts(text: str, *, has_value: bool, is_shown: bool) -> None:
    problems = wording.source_problems(text, CANAL, has_value=has_value)
    assert quoted(text, problems) == [text] * is_shown


@pytest.mark.parametrize(
    ("text", "facts", "cited", "level"),
    [
        ("这件事已经办结。", [OPEN_MATTER], [OPEN_MATTER], ProblemLevel.ERROR),
        ("硬化村道已经办结。", [OPEN_MATTER], [], ProblemLevel.ERROR),
        ("这件事已经办结。", [OPEN_MATTER], [], ProblemLevel.LOOK),
        ("这件事已经办结。", [OPEN_MATTER, SOLVED_MATTER], [OPEN_MATTER], ProblemLevel.LOOK),
        ("这件事还没有办结。", [OPEN_MATTER], [OPEN_MATTER], None),
        ("这件事力争年内办结。", [OPEN_MATTER], [OPEN_MATTER], None),
        ("这件事已经办结。", [SOLVED_MATTER], [SOLVED_MATTER], None),
    ],
)
def test_an_open_matter_that_is_called_done(
    text: str, facts: list[Fact], cited: list[Fact], level: ProblemLevel | None
) -> None:
    problems = wording.unsolved_problems(text, facts, cited, is_row=False)
    assert [problem.level for problem in problems] == ([level] if level else [])


@pytest.mark.parametrize(
    ("text", "cited", "words"),
    [
        ("两户已接通管道。", "有两户未接通管道", ["接通"]),
        ("两户未接通管道。", "两户已接通管道", ["未接通"]),
        ("两户未接通管道。", "有两户未接通管道", []),
        ("不断完善制度。", "完善制度", []),
        ("十户已接通，两户未接通。", "十户已接通，另有两户未接通", []),
    ],
)
def test_a_negation_that_was_turned_round(text: str, cited: str, words: list[str]) -> None:
    assert quoted(text, wording.negation_problems(text, cited)) == words


@pytest.mark.parametrize(
    ("text", "needs_record"),
    [("工作受到县里表彰。", True), ("代表提出了质询。", True), ("代表视察了灌渠。", False)],
)
def test_praise_and_legal_powers_need_a_record(text: str, *, needs_record: bool) -> None:
    assert wording.claims_honour_or_power(text) == needs_record

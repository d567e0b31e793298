"""The check of whole sentences, as tables of cases on one town whose facts are loaded once."""

import re
from collections.abc import Mapping
from dataclasses import replace
from datetime import date
from decimal import Decimal

import pytest

from daibiao.core.people.models import Mandate, Person
from daibiao.papers.reports.check_results import CheckedSentence, CheckedValue, Fact, FactTotal
from daibiao.papers.reports.checking.draft_check import check_draft
from daibiao.papers.reports.checking.linking import carry_notes, link_numbers
from daibiao.papers.reports.checking.period_records import period_records
from daibiao.papers.reports.checking.reading import read_paper
from daibiao.papers.reports.drafts.draft import BODY, Draft, Paragraph
from daibiao.papers.reports.drafts.margin_notes import MarginNote, NoteKind
from daibiao.papers.reports.drafts.sentence_notes import unmarked_notes
from daibiao.papers.reports.drafts.sentences import MAX_SENTENCE_CHARS, sentences_of
from daibiao.papers.reports.facts.fact_book import SETTING, FactBook
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.facts.typed_values import TYPED
from daibiao.papers.reports.links import Link, LinkAuthor, Operand
from daibiao.papers.reports.tests.drafting import a_suggestion, an_inspection
from daibiao.papers.reports.tests.small_town import YEAR
from daibiao.records.events.models import Event, EventKind
from daibiao.records.homes.models.receptions import Reception
from daibiao.records.matters.models import Opinion
from daibiao.records.supervision.models import LivelihoodProject
from tests.support.builders import a_home, a_township, a_unit, a_village
from tests.support.token_lines import read_line, tokens_of

pytestmark = pytest.mark.django_db
CLERK, MODEL, PROGRAM = LinkAuthor
RECEIVED, VISITORS, DEPUTIES = "suggestions.received", "reception.visitors", "deputies.township"
TITLE = "title:2025年工作总结"
WATER = "柳湾村蓄水池渗漏，45户吃水困难。"


@pytest.fixture(scope="module")
def book(module_transaction: None) -> FactBook:
    """2025 has 8 deputies, 4 suggestions, 298 visitors and a project of 134万元."""
    town = a_township()
    for name in ("周林", "吴梅", "郑兰", "王强", "冯刚", "陈红", "褚亮", "卫东"):
        person = Person.objects.create(township=town, name=name)
        Mandate.objects.create(person=person, level="township")
    an_inspection(town, "视察农村饮水工程", date(2025, 6, 12), deputies=6, opinions=5)
    a_suggestion(town, "关于建设日间照料中心的建议", result_class="B")
    for title in ("修桥", "打井", "装路灯"):
        a_suggestion(town, f"关于{title}的建议")
    day = date(2025, 4, 23)
    event = Event.objects.create(
        township=town, kind=EventKind.RECEPTION, title="接待日", held_on=day, home=a_home(town)
    )
    Reception.objects.create(event=event, visitors=298)
    Opinion.objects.create(
        township=town,
        received_on=day,
        village=a_village(town),
        speaker="赵金锁",
        topic="water",
        content="蓄水池渗漏，45户吃水困难，有两户未接通管道",
        deputy=person,
        route="township",
        unit=a_unit(town, "水利站"),
        result="closed",
        resulted_on=date(2025, 5, 6),
        outcome="done",
        outcome_line="蓄水池已修好",
    )
    LivelihoodProject.objects.create(
        township=town,
        name="村道硬化",
        collected_on=date(2025, 1, 9),
        candidate=True,
        chosen=True,
        budget=1_340_000,
        completed_on=date(2025, 7, 24),
    )
    return period_records(ReportFacts(ReportScope(town, YEAR))).book


def fact_with(book: FactBook, words: str) -> Fact:
    known = period_records(book.facts).records.index.facts
    return next(fact for fact in known if words in fact.text)


def paper(text: str) -> Draft:
    """A line that is not body text begins with its kind and a colon."""
    lines = (line.rpartition(":") for line in f"{TITLE}\n{text}".split("\n"))
    return Draft(tuple(Paragraph(kind or BODY, read_line(line)) for kind, _, line in lines))


def notes_of(draft: Draft, **last: object) -> list[MarginNote]:
    """Return the notes of all sentences but the title, with these fields in the last one."""
    *others, note = unmarked_notes(sentences_of(draft)[1:])
    return [*others, replace(note, **last)]


def checked(book: FactBook, text: str, model: str = "") -> tuple[CheckedSentence, ...]:
    """A sentence is followed by ［words］ for each fact that it cites, which has those words."""
    draft = paper(re.sub("［.*?］", "", text))
    notes = []
    for note, sentence in zip(notes_of(draft), sentences_of(draft)[1:], strict=True):
        marks = re.search(f"{re.escape(sentence.text)}((?:［.*?］)*)", text)
        facts = (
            fact_with(book, words) for words in re.findall("［(.*?)］", marks[1] if marks else "")
        )
        notes.append(replace(note, model=model, facts=tuple((f.key, f.digest) for f in facts)))
    return check_draft(draft, notes, book)


def problems(sentences: tuple[CheckedSentence, ...]) -> list[str]:
    return [
        f"{problem.level} {problem.cause} {sentence.words_of(problem)}".strip()
        for sentence in sentences
        for problem in sentence.problems
    ]


def state(value: CheckedValue) -> str:
    return "asked" if value.is_question else value.verdict


@pytest.mark.parametrize(
    ("text", "values"),
    [
        ("全年收到代表建议4件。", "4件 agrees"),
        ("全年收到代表建议9件。", "9件 differs"),
        ("栽树80棵。", "80棵 not_compared"),
        ("年初，栽树80棵。", "80棵 not_compared"),
        ("重点做好五项工作。", ""),
        ("下面报告三件事，重点做好五项工作。", "三件 not_compared"),
        ("heading1:二、明年的主要任务\n收到代表建议9件。", "9件 not_compared"),
        ("6月12日，视察农村饮水工程。提出意见5条。", "5条 agrees"),
        ("6月12日，视察农村饮水工程。提出意见7条。", "7条 differs"),
        ("5月8日，走访选民。接待群众30人次。", "30人次 not_compared"),
        ("5月8日，走访选民，全年不断。接待群众30人次。", "30人次 asked"),
        ("heading2:（一）村道硬化\n投资134万元。", "134万元 agrees"),
        ("村道硬化进展顺利。投资134万元。", "134万元 agrees"),
        (
            "开头。收到代表建议4件，其中老年人提的1件，占25%。",
            "4件 agrees 1件 not_compared 25% agrees",
        ),
        (f"收到代表建议【4#{RECEIVED}】件。", "4件 agrees"),
        # the recount, and not the check, compares a chip with its figure
        (f"收到代表建议【9#{RECEIVED}】件。", "9件 agrees"),
        (f"收到代表建议【8#{DEPUTIES}】件。", "8件 asked"),
        (f"接待群众【298#{VISITORS}】户。", "298户 differs"),
        (f"【4#{RECEIVED}】件建议之外栽树80棵。", "4件 agrees 80棵 not_compared"),
    ],
)
def test_the_verdicts_of_the_last_sentence(book: FactBook, text: str, values: str) -> None:
    last = checked(book, text)[-1]
    assert " ".join(f"{one.words} {state(one)}" for one in last.values) == values


@pytest.mark.parametrize(
    ("text", "found"),
    [
        ("全年收到代表建议9件。", ["error number 9件"]),
        ("村道硬化于7月25日完工。", ["look question 7月25日"]),
        ("赵金锁反映蓄水池渗漏。", ["error resident 赵金锁"]),
        ("座谈时30名代表参加。", ["error number 30名"]),
        ("6月12日，30名代表参加视察农村饮水工程。", ["error number 30名"]),
        ("收到代表建议4件，其中老年人提的1件，占35%。", ["error number 35%"]),
        (f"收到代表建议【8#{DEPUTIES}】件。", ["look question 8件"]),
        ("建设日间照料中心的建议已经解决。", ["error unsolved 建设日间照料中心的建议已经解决"]),
        ("row:建设日间照料中心\t办结", ["error unsolved 办结"]),
        ("heading1:一、建设日间照料中心的建议已经解决", []),
        ("heading1:二、明年的主要任务\n30名代表参加视察。", []),
        # somebody's own paper may tell what no record has
        ("县里给予高度评价。", []),
        ("一位村民李某某来访。", []),
        pytest.param("好" * MAX_SENTENCE_CHARS + "。", ["look words"], id="too long"),
        pytest.param("好" * (MAX_SENTENCE_CHARS - 1) + "。", [], id="the longest"),
    ],
)
def test_the_problems_of_a_persons_text(book: FactBook, text: str, found: list[str]) -> None:
    assert problems(checked(book, text)) == found


@pytest.mark.parametrize(
    ("text", "found"),
    [
        (f"{WATER}［蓄水池］", []),
        (f"{WATER.replace('45', '54')}［蓄水池］", ["error number 54户"]),
        (f"{WATER.replace('柳湾', '上堡')}［蓄水池］", ["error name 上堡村"]),
        ("其中两户接通了管道。［蓄水池］", ["look negation 接通"]),
        ("其中两户未接通管道。［蓄水池］", []),
        ("村道硬化已完工，带动养殖户增产增收。［村道硬化］", ["look words 带动养殖户增产增收"]),
        ("村道硬化于7月25日完工。［村道硬化］", ["error date 7月25日"]),
        ("照料中心已经建成。［照料中心］", ["error unsolved 照料中心已经建成"]),
        (
            "周林代表建议建设日间照料中心。这件事已经解决。［照料中心］",
            ["look unsolved 这件事已经解决"],
        ),
        ("李某某反映蓄水池渗漏。［蓄水池］", ["error resident 李某某"]),
        ("县里给予高度评价。", ["look no_source 县里给予高度评价。"]),
        ("row:县里\t给予高度评价", []),
        ("heading1:二、存在的问题\n县里给予的评价还不高。", []),
        ("用心守护群众健康。", []),
        (f"{WATER}［蓄水池］苗圃有杉树80棵。", ["look no_source 苗圃有杉树80棵。"]),
        ("苗圃有杉树80棵。", []),
        (f"收到代表建议【8#{DEPUTIES}】件。", ["error number 8件"]),
    ],
)
def test_the_problems_of_a_models_text(book: FactBook, text: str, found: list[str]) -> None:
    assert problems(checked(book, text, "模型")) == found


def test_only_noted_sentences_are_checked_and_each_knows_its_place(book: FactBook) -> None:
    draft = paper("接待群众30人次。\n有镇人大代表9名。收到代表建议4件。")
    note = notes_of(draft, model="模型")[-1]
    (one,) = check_draft(draft, [note], book)
    assert draft.text[one.start : one.end] == one.text == "收到代表建议4件。"
    assert (one.identity, one.paragraph) == (note.identity, 2)
    assert (one.model, one.is_by_person, one.has_second_reading) == ("模型", False, False)
    assert check_draft(draft, [], book) == ()


def test_facts_that_nobody_cited_are_told_apart(book: FactBook) -> None:
    (one,) = checked(book, "收到代表建议4件，村道硬化已完工。［蓄水池］")
    cited, *found = (fact.key for fact in one.facts)
    assert cited == fact_with(book, "蓄水池").key
    assert found == [RECEIVED, fact_with(book, "村道硬化").key]
    assert one.found == {*found}


def test_a_quoted_record_is_cited_and_a_chip_names_its_total(book: FactBook) -> None:
    project = fact_with(book, "村道硬化")
    (one,) = checked(book, f"【那条路#{project.key}】之外，收到代表建议【4#{RECEIVED}】件。")
    assert [fact.key for fact in one.facts] == [project.key, RECEIVED]
    assert one.found == {RECEIVED}
    assert "4件" in one.values[0].recorded


@pytest.mark.parametrize(
    ("text", "cited", "digest", "found"),
    [
        ("代表很辛苦。", "unknown.99", "", ["error lost_fact"]),
        ("代表很【辛苦#unknown.x】。", "unknown.x", "", []),
        ("代表很辛苦。", "蓄水池", "an old one", ["look changed_fact"]),
        ("代表很辛苦。", "蓄水池", "", []),
        ("代表很辛苦。", SETTING, "an old one", []),
    ],
)
def test_a_fact_that_is_gone_or_changed(
    book: FactBook, text: str, cited: str, digest: str, found: list[str]
) -> None:
    draft, key = paper(text), cited if "." in cited else fact_with(book, cited).key
    assert problems(check_draft(draft, notes_of(draft, facts=((key, digest),)), book)) == found


@pytest.mark.parametrize(("remark", "found"), [("说反了", ["look second_reader"]), ("", [])])
def test_a_second_reading_stays_with_its_sentence(
    book: FactBook, remark: str, found: list[str]
) -> None:
    draft = paper("代表很辛苦。收到代表建议4件。")
    key = read_paper(draft, book.facts).sentence_keys[sentences_of(draft)[-1]]
    sentences = check_draft(draft, notes_of(draft), book, {key: remark})
    assert [one.has_second_reading for one in sentences] == [False, True]
    assert problems(sentences) == found
    assert all(remark in one.message for one in sentences[-1].problems)


def last_place(book: FactBook, draft: Draft) -> str:
    return [*read_paper(draft, book.facts).places][-1]


def with_link(book: FactBook, text: str, link: Link) -> CheckedSentence:
    draft = paper(text)
    return check_draft(draft, notes_of(draft), book, links={last_place(book, draft): link})[-1]


@pytest.mark.parametrize(
    ("text", "linker", "key", "verdict", "by"),
    [
        ("好点子有4件。", CLERK, RECEIVED, "agrees", CLERK),
        ("好点子有9件。", MODEL, RECEIVED, "differs", MODEL),
        # no record has it, they say
        ("收到代表建议9件。", CLERK, "", "not_compared", CLERK),
        ("收到代表建议9件。", MODEL, "", "asked", PROGRAM),
        ("收到代表建议4件。", MODEL, "", "not_compared", MODEL),
        ("栽树80棵。", MODEL, "", "not_compared", MODEL),
        ("村道硬化于7月25日完工。", MODEL, "", "asked", PROGRAM),
        # the link has lapsed
        ("收到代表建议9件。", CLERK, "unknown.1", "not_compared", CLERK),
        ("收到代表建议9件。", MODEL, "unknown.1", "differs", PROGRAM),
        # the link and the words name different totals
        ("收到代表建议4件。", MODEL, "suggestions.class_a", "asked", MODEL),
        ("收到代表建议4件。", CLERK, "suggestions.class_a", "differs", CLERK),
        ("收到代表建议9件。", MODEL, "suggestions.class_a", "differs", MODEL),
    ],
)
def test_a_link_against_the_programs_own_verdict(
    book: FactBook, text: str, linker: LinkAuthor, key: str, verdict: str, by: LinkAuthor
) -> None:
    value = with_link(book, text, Link(linker, (Operand(key),) if key else ())).values[-1]
    assert (state(value), value.linker) == (verdict, by)


def test_rival_totals_are_both_named(book: FactBook) -> None:
    link = Link(MODEL, (Operand("suggestions.class_a"),))
    (value,) = with_link(book, "收到代表建议4件。", link).values
    assert re.search("写的是“4件”，大模型对应的是“.*3件”，程序对应的是“.*4件”", value.message)


def test_a_chosen_fact_was_not_found_and_its_link_keeps_its_marks(book: FactBook) -> None:
    link = Link(CLERK, (Operand(RECEIVED),), has_filled=True, is_in_bulk=True)
    one = with_link(book, "好点子有4件。", link)
    assert ([fact.key for fact in one.facts], one.found) == ([RECEIVED], set())
    assert (one.values[0].is_filled, one.values[0].is_in_bulk) == (True, True)


def typed_number(book: FactBook, draft: Draft, words: str, title: str) -> Mapping[str, object]:
    """Return the typed facts after these words were typed for the last value, in such a paper."""
    reader = read_paper(draft, book.facts)
    key = TYPED + reader.phrase_of(reader.places[last_place(book, draft)])
    said, unit = words[:-1], words[-1]
    total = FactTotal(code="", name=f"人工填报：#{unit}", value=Decimal(said), unit=unit, said=said)
    return {key: (Fact(key=key, text=f"以前人工填报过：{words}", total=total), title)}


@pytest.mark.parametrize(
    ("text", "typed", "title", "verdict"),
    [
        ("义务栽种杉树80棵。", "80棵", "半年小结", "agrees"),
        ("义务栽种杉树80棵。", "90棵", "半年小结", "asked"),
        ("义务栽种杉树80棵。", "80棵", "2025年工作总结", "not_compared"),
        ("heading1:二、明年的主要任务\n义务栽种杉树80棵。", "90棵", "半年小结", "not_compared"),
        ("全年收到代表建议9件。", "9件", "2025年工作总结", "differs"),
        (f"全年收到代表建议【8#{DEPUTIES}】件。", "8件", "2025年工作总结", "not_compared"),
        (f"全年收到代表建议【8#{DEPUTIES}】件。", "8件", "半年小结", "asked"),
    ],
)
def test_a_number_against_what_was_typed_for_the_same_words(
    book: FactBook, monkeypatch: pytest.MonkeyPatch, text: str, typed: str, title: str, verdict: str
) -> None:
    draft = paper(text)
    monkeypatch.setattr(book.facts, "typed", typed_number(book, draft, typed, title))
    last = check_draft(draft, notes_of(draft), book)[-1]
    (value,) = last.values
    assert state(value) == verdict
    assert last.text[value.start : value.end] == value.words
    assert (value.words in value.message) is (verdict != "agrees")


@pytest.mark.parametrize(
    "tokens",
    [
        f"收到代表建议【4#{RECEIVED}】件，接待群众【298#{VISITORS}】人次。",
        f"开头。收到代表建议【四#{RECEIVED}】件。",
        f"接待群众【近300#{VISITORS}】人次。",
        f"接待群众【290余#{VISITORS}】人次。",
        "民生实事计划投资【134#livelihood.budget/万】万元。",
        "收到代表建议9件。",
        "组织代表视察一次。",
        "柳湾村蓄水池渗漏，45户吃水困难。",
        "村道硬化于7月24日完工。",
        "代表建议全部答复。",
    ],
)
def test_a_number_that_agrees_with_a_total_becomes_its_chip(book: FactBook, tokens: str) -> None:
    draft = paper(paper(tokens).paragraphs[1].text)
    linked, notes = link_numbers(draft, notes_of(draft), book)
    assert tokens_of(linked.paragraphs[1]) == tokens
    assert notes == notes_of(linked)
    assert link_numbers(linked, notes, book) == (linked, notes)


def test_a_skipped_sentence_and_an_earlier_chip_stay(book: FactBook) -> None:
    draft = paper(f"有镇人大代表8名。收到代表建议【4#{RECEIVED}】件，接待群众298人次。")
    notes = notes_of(draft)
    linked, _ = link_numbers(draft, notes, book, skipped={notes[0].identity})
    assert [one.chip.code for one in linked.chips] == [RECEIVED, VISITORS]


def test_a_linked_number_becomes_the_chip_of_its_link(book: FactBook) -> None:
    draft = paper("好点子有4件。")
    links = {last_place(book, draft): Link(CLERK, (Operand(RECEIVED),))}
    linked, _ = link_numbers(draft, notes_of(draft), book, links=links)
    assert linked == paper(f"好点子有【4#{RECEIVED}】件。")


def test_only_the_note_of_a_present_sentence_follows_it() -> None:
    before, after = paper("建议4件。"), paper(f"建议【4#{RECEIVED}】件。")
    (own,) = notes_of(before)
    others = [replace(own, kind=NoteKind.COMMENT), replace(own, identity="gone")]
    assert carry_notes([own, *others], before, after) == [*notes_of(after), *others]

"""Every built-in paper, written for the demo town."""

import re
from collections.abc import Iterator
from dataclasses import replace
from datetime import date

import pytest

from daibiao.core.people.models import Person
from daibiao.core.places.models import Township
from daibiao.figures.catalogue import BY_CODE
from daibiao.lib.periods import Period
from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.drafts.recipe import ParagraphLength
from daibiao.papers.reports.drafts.sections import outlook_start
from daibiao.papers.reports.editing.from_records.first_draft import draft_paper, events_for
from daibiao.papers.reports.facts.citations import Citation
from daibiao.papers.reports.facts.kinds import KINDS
from daibiao.papers.reports.facts.patterns import parse, placeholders
from daibiao.papers.reports.facts.rendering import PatternRenderer
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.facts.time_words import scope_words
from daibiao.papers.reports.review.paper_review import PaperReview
from daibiao.papers.reports.signing.overlap import shared_share
from daibiao.papers.reports.writing.outlines import BY_SLUG, FORMS
from daibiao.papers.reports.writing.outlines.form import PaperOutline, parts_in
from daibiao.papers.reports.writing.sentences.catalogue import subjects
from daibiao.papers.reports.writing.sentences.paragraphs import new_recipe, write_paragraph
from daibiao.records.catalogue import BY_SLUG as REGISTERS

BROKEN = re.compile(
    r"[{}\[\]<>|]|[，、；：。][，、；。]|^[，、；。]|(?<![\d.])0[次件项条名]", re.MULTILINE
)


@pytest.fixture
def scope(story: None, db: None) -> ReportScope:
    return ReportScope(
        Township.objects.get(code="qingshan"), Period(date(2025, 1, 1), date(2025, 11, 20))
    )


def scope_for(form: PaperOutline, scope: ReportScope) -> ReportScope:
    if form.scope == "deputy":
        return replace(scope, row=Person.objects.get(township=scope.town, name="王建国").pk)
    return replace(scope, place=scope.place.county) if form.scope == "county" else scope


def patterns() -> Iterator[tuple[str, str]]:
    for subject in subjects().values():
        for sentence in subject.sentences.values():
            yield from ((sentence.each, words) for words in sentence.all_wordings)
    yield from (("", line.text) for form in FORMS for line in form.lines)


def test_every_placeholder_names_something_that_exists(scope: ReportScope) -> None:
    renderer = PatternRenderer(ReportFacts(scope))
    for kind, pattern in patterns():
        for name in placeholders(parse(pattern)):
            if re.fullmatch("[?!]?[a-z_]+", name) and name not in {"?new_term", "passage"}:
                assert name.lstrip("?!") in KINDS[kind].details, pattern
            renderer.placeholder(name)


def test_patterns_hold_no_numbers_and_give_figures_their_own_measure() -> None:
    for _, pattern in patterns():
        assert not re.search(r"\d", re.sub(r"\{.*?\}", "", pattern)), pattern
        for code, after in re.findall(r"\{([a-z_]+\.[a-z_.]+)\}(.)", pattern):
            assert BY_CODE[code].unit[0] in {"—", after}, pattern


def test_a_register_belongs_to_one_subject() -> None:
    claimed = [slug for subject in subjects().values() for slug in subject.registers]
    assert sorted(claimed) == sorted(set(claimed) & REGISTERS.keys())


@pytest.mark.parametrize("pattern", ["[甲", "甲]", "<甲]", "{甲"])
def test_an_unbalanced_pattern_is_refused(pattern: str) -> None:
    with pytest.raises(ValueError, match="unbalanced"):
        parse(pattern)


@pytest.mark.parametrize(
    "form", [form for form in FORMS if form.office != "street"], ids=lambda form: form.slug
)
def test_built_in_paper_has_its_parts_and_no_findings(
    form: PaperOutline, scope: ReportScope
) -> None:
    paper = draft_paper(form, scope_for(form, scope))
    reviewed = PaperReview(Document(paper.draft), ReportFacts(paper.facts.scope), 2025)
    assert not BROKEN.search(paper.draft.text)
    assert [
        p.name for p, is_in in parts_in(form.slug, BY_SLUG, paper.draft.text) if not is_in
    ] == []
    assert [remark.finding.message for remark in reviewed.remarks] == []
    assert (reviewed.changed, reviewed.loose) == ((), ())
    assert reviewed.open == ()


def test_every_wording_at_every_length_is_whole_sentences(scope: ReportScope) -> None:
    facts = ReportFacts(scope)
    for key in BY_SLUG["summary"].subjects:
        for length in ParagraphLength:
            for wording in range(3):
                text = write_paragraph(
                    new_recipe([key], length).changed(wording=wording), facts
                ).text
                assert not BROKEN.search(text), text
                assert text[-1:] in {"", "。"}


def test_the_speech_tells_of_concrete_matters_at_three_lengths(scope: ReportScope) -> None:
    short, usual, long = (
        draft_paper(BY_SLUG["presidium"], scope, ParagraphLength(n)) for n in range(3)
    )
    sizes = [len(paper.draft.text.partition("\n附件\n")[0]) for paper in (short, usual, long)]
    assert sizes[0] < 2900 < sizes[1] < 4000 < sizes[2]
    citations = filter(None, (Citation.parse(placed.chip.code) for placed in usual.draft.chips))
    cited = {
        r.address for c in citations if c.key is not None for r in usual.facts.cited_records(c)
    }
    assert len(cited) >= 12
    assert len({cited_register for cited_register, _ in cited}) >= 6
    assert "换届选举" in usual.draft.text
    assert usual.draft.paragraphs[1].text == "——在青山镇第十九届人民代表大会第一次会议上"
    assert long.draft.text.count("为副镇长") == 1
    assert draft_paper(BY_SLUG["presidium"], scope).draft == usual.draft


@pytest.mark.parametrize("form", ["presidium", "term"])
def test_a_speech_reviews_five_parts_in_short_paragraphs(scope: ReportScope, form: str) -> None:
    draft = draft_paper(BY_SLUG[form], scope).draft
    spoken, _, table = draft.text.partition("\n附件\n")
    review = draft.paragraphs[: outlook_start(draft)]
    headings = [paragraph.text for paragraph in review if paragraph.level == 2]
    topics = ("党的领导", "会议", "监督", "代表", "自身建设")
    assert all(topic in heading for topic, heading in zip(topics, headings, strict=True))
    assert max(map(len, spoken.splitlines())) < 300
    assert "截至" in table.partition("\n")[0]
    assert [words for words in ("以下数字", "缺席", "制度等制度", "自查") if words in spoken] == []


@pytest.mark.parametrize("length", [ParagraphLength.SHORT, ParagraphLength.USUAL])
def test_the_briefing_has_the_numbers_of_the_offices_own_model(
    scope: ReportScope, length: ParagraphLength
) -> None:
    codes = {
        placed.chip.code for placed in draft_paper(BY_SLUG["briefing"], scope, length).draft.chips
    }
    assert codes >= {
        "homes.equipped", "homes.built", "groups.count", "groups.leaders", "groups.vice_leaders",
        "training.homes", "training.seed_sentence", "opinions.to_villages", "disputes.settled",
        "deputies.persons", "boards.up",
    }  # fmt: skip
    assert "disputes.settled_of_found" not in codes
    named = {(c.kind, c.detail) for c in map(Citation.parse, codes) if c}
    assert named >= {("home", "name"), ("supervised_project", "name"), ("finding", "campaign")}


def test_the_briefing_has_five_parts(scope: ReportScope) -> None:
    draft = draft_paper(BY_SLUG["briefing"], scope).draft
    assert [p.text[0] for p in draft.paragraphs if p.level == 1] == [*"一二三四五"]


def test_half_year_report_is_titled_so_and_omits_later_dates(scope: ReportScope) -> None:
    half = draft_paper(BY_SLUG["half-year"], scope)
    done, _, ahead = half.draft.text.partition("下半年工作打算")
    assert half.draft.title == "青山镇2025年上半年人大工作总结"
    assert not re.search("(?:[789]|1[012])月", done)
    assert "7月" in ahead
    assert draft_paper(BY_SLUG["summary"], half.facts.scope).draft == half.draft


def test_the_review_of_a_term_says_from_when_there_are_records(scope: ReportScope) -> None:
    assert "数字从2025年起统计" in draft_paper(BY_SLUG["term"], scope).draft.text


def test_a_bulletin_is_about_its_one_event(scope: ReportScope) -> None:
    events = {event.register_slug: event for event in events_for(BY_SLUG["bulletin"], scope)}
    assert events.keys() == set(BY_SLUG["bulletin"].books)
    for event in events.values():
        paper = draft_paper(
            BY_SLUG["bulletin"], replace(scope, register_slug=event.register_slug, row=event.row)
        )
        citations = filter(None, (Citation.parse(placed.chip.code) for placed in paper.draft.chips))
        own = (citation for citation in citations if not KINDS[citation.kind].is_related)
        assert {r.address for c in own for r in paper.facts.cited_records(c)} == {
            (event.register_slug, event.row)
        }
        assert "工作简报" not in paper.draft.title
        assert not BROKEN.search(paper.draft.text)


def test_a_rural_town_has_its_own_party_committee() -> None:
    assert scope_words(ReportScope(Township(name="白水乡"), Period.year(2025)))["place"] == "乡"
    assert [words for _, words in patterns() if re.search("(?<!乡)镇", words)] == []


def test_a_missing_part_is_named() -> None:
    missing = [part.name for part, is_in in parts_in("summary", BY_SLUG, "一、会议") if not is_in]
    assert missing == ["存在的问题", "下一步工作"]
    assert parts_in("", BY_SLUG, "一、会议") == []


def test_the_three_yearly_papers_differ_and_only_two_attach_the_table(scope: ReportScope) -> None:
    papers = [
        draft_paper(BY_SLUG[form], scope).draft.text.partition("\n附件\n")
        for form in ("presidium", "summary", "briefing")
    ]
    speech, summary, briefing = (text for text, *_ in papers)
    assert shared_share(summary, [speech]) < 0.4
    assert shared_share(briefing, [speech]) < 0.4
    assert ["举办培训\t场次" in table for *_, table in papers] == [True, True, False]
    assert not any(words in speech for words in ("制度牌", "学习资料", "副组长", "简报信息"))

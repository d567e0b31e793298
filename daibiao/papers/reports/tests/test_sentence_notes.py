"""A sentence that a person wrote or changed is remembered, with the facts of those it replaces."""

from hypothesis import given
from hypothesis import strategies as st

from daibiao.papers.reports.drafts.draft import Draft, Paragraph
from daibiao.papers.reports.drafts.margin_notes import MarginNote, NoteKind
from daibiao.papers.reports.drafts.sentence_notes import own_notes, sentence_notes_after
from daibiao.papers.reports.drafts.sentences import sentences_of
from tests.support.token_lines import read_line

TOUR, PIPE, STUDY = "record.a.place@id=1", "record.b.unit@id=2", "record.a.topic@id=3"
SENTENCES = (
    f"6月，代表们到【上堡村#{TOUR}】视察农村饮水工程。",
    f"【水利站#{PIPE}】更换了老化管道，供水已经正常。",
    f"11月，代表们调研了【养老服务#{STUDY}】。",
    "票决的民生实事还没有全部完工。",
)
LINKED = "".join(SENTENCES)


def draft_of(text: str) -> Draft:
    return Draft((Paragraph("body", read_line(text)),))


def facts_after(*texts: str, notes: list[MarginNote] | None = None) -> dict[str, list[str]]:
    """Save each text by hand in turn, and return the facts of her sentences by their words."""
    before, notes = draft_of(LINKED), notes or []
    for after in map(draft_of, texts):
        before, notes = after, sentence_notes_after(before, after, notes, is_by_hand=True)
    return facts_in(before, notes)


def facts_in(draft: Draft, notes: list[MarginNote]) -> dict[str, list[str]]:
    own = own_notes(draft, notes)
    return {
        sentence.text: [key for key, _ in own[sentence.identity].facts or ()]
        for sentence in sentences_of(draft)
        if sentence.identity in own
    }


def test_a_sentence_keeps_its_facts_through_many_saves_and_ends_with_the_old_words() -> None:
    steps = [
        LINKED.replace(SENTENCES[1], words)
        for words in ("更换了老化管道，供水已经正常。", "", "老化管道换了，供水正常了。")
    ]
    assert facts_after(*steps) == {"老化管道换了，供水正常了。": [PIPE]}
    assert facts_after(*steps, LINKED) == {}


def test_joined_sentences_bring_all_their_facts_and_split_ones_share_them() -> None:
    joined = "6月视察上堡村农村饮水工程后，水利站更换了老化管道，供水已经正常。"
    assert set(facts_after(joined + SENTENCES[2] + SENTENCES[3])[joined]) == {TOUR, PIPE}
    split = LINKED.replace(SENTENCES[1], "水利站更换了老化管道。现在供水已经正常。")
    assert [*facts_after(split).values()] == [[PIPE], [PIPE]]


def test_a_name_alone_does_not_bring_the_facts_of_its_sentence() -> None:
    swapped = "11月，代表们到上堡村调研了养老服务。"
    assert facts_after(SENTENCES[1] + swapped + SENTENCES[3]) == {swapped: [STUDY]}


def test_an_added_sentence_has_no_facts() -> None:
    added = "主席团还对财政预算开展了专题询问。"
    assert facts_after(LINKED + added) == {added: []}


def test_sentences_with_the_same_words_keep_their_own_facts() -> None:
    draft = draft_of("修了路。群众表示满意。换了灯。群众表示满意。")
    notes = [
        MarginNote(NoteKind.OWN, s.identity, 0, "", facts=((f"k{n // 2}", ""),), model="甲")
        for n, s in enumerate(sentences_of(draft))
    ]
    shorter = draft_of("换了灯。群众表示满意。")
    notes = sentence_notes_after(draft, shorter, notes, is_by_hand=True)
    assert facts_in(shorter, notes) == {"换了灯。": ["k1"], "群众表示满意。": ["k1"]}


PLAIN = draft_of(LINKED).text
SPLICES = st.tuples(
    st.integers(0, len(PLAIN)), st.integers(0, 25), st.text("未已水路3，。", max_size=6)
)


@given(st.lists(SPLICES, min_size=1, max_size=4))
def test_whatever_she_types_no_new_sentence_goes_unchecked(
    splices: list[tuple[int, int, str]],
) -> None:
    texts = [PLAIN]
    for start, length, typed in splices:
        texts.append(texts[-1][:start] + typed + texts[-1][start + length :])
    every = {sentence.text for sentence in sentences_of(draft_of(texts[-1]))}
    assert every - facts_after(*texts).keys() <= {SENTENCES[3]}

"""Turn an incoming text, be it a whole paper or some parts, into changes to the draft."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import zip_longest

from rapidfuzz import fuzz

from daibiao.lib.refusal import Refused
from daibiao.papers.reports.assistant.revisions.comparison import (
    MIN_MOVED_RATIO,
    DraftComparison,
    ParagraphChange,
)
from daibiao.papers.reports.assistant.revisions.matching import (
    MIN_PARAGRAPH_LIKENESS,
    IncomingOutline,
    OutlineMatch,
    ParagraphMatch,
    pair_paragraphs,
)
from daibiao.papers.reports.assistant.revisions.outline import body_indexes, split_sections
from daibiao.papers.reports.drafts.draft import BODY, ROWS, Draft
from daibiao.papers.reports.writing.sheet.chat_remarks import OMISSION, LineVoice
from daibiao.papers.reports.writing.sheet.incoming import (
    FOOT_KINDS,
    HEAD_KINDS,
    IncomingLine,
    UnusableAnswer,
    bare_words,
)
from daibiao.text.documents.outline import parse_numbering

MIN_SHOWN_LIKENESS = 0.1  # below it, two paragraphs are shown side by side only by their order


class NotPlaced(Refused):
    def __init__(self) -> None:
        super().__init__(
            "看不出这些文字是报告的哪一部分，正文没有改动。请选择它替换哪一部分，再查看改动。"
        )


def split_off_tables(text: str, draft: Draft) -> tuple[str, list[str]]:
    """Return the text without tables and the draft's annexes, and its table rows that are new."""
    body = set(body_indexes(draft))
    others = (p for n, p in enumerate(draft.paragraphs) if n not in body)
    known = {bare_words(p.text) for p in others if p.kind not in HEAD_KINDS | FOOT_KINDS}
    known -= {bare_words(draft.paragraphs[n].text) for n in body}
    kept, rows = [], []
    for line in text.splitlines():
        words = bare_words(line.replace("|", "")).strip("-:")
        has_cells = "\t" in line.strip() and "。" not in line and not parse_numbering(line.strip())
        is_row = has_cells or line.lstrip().startswith("|")
        if words and words in known:
            continue
        if not is_row:
            kept.append(line)
        elif words:
            rows.append(line)
    return "\n".join(kept), rows


def compare_text(
    lines: Sequence[IncomingLine], draft: Draft, part: range | None = None
) -> DraftComparison:
    """Return the changes that incoming lines make to the draft. Raises NotPlaced.

    They replace the paragraphs `part`, or without it those that they resemble.
    """
    body = body_indexes(draft)
    if part is not None and len(part) == 1:
        return _compare_paragraph(lines, draft, part.start)
    lines = [*_as_in_draft(lines, draft, body)]
    frame, framing = _frame_changes(lines, draft, body)
    own = {n: line for n, line in enumerate(lines) if n not in framing}
    incoming = IncomingOutline(
        split_sections(
            (n, body_line.kind, body_line.text)
            for n, body_line in own.items()
            if body_line.voice is LineVoice.PAPER
        ),
        has_title=any(line.kind in HEAD_KINDS for line in lines),
        omissions={n: line.text for n, line in own.items() if line.voice is LineVoice.OMISSION},
    )
    replacements, is_whole = _replacements(incoming, draft, part)
    placed = [*frame]
    for replacement in replacements:
        placed += _changes(replacement, lines, draft)
    for number, line in own.items():
        if line.voice in {LineVoice.CHAT, LineVoice.DOUBTFUL}:
            placed.append((number, _remark(number, line, placed)))
    placed.sort(key=lambda pair: (pair[1].index, not pair[1].is_new, pair[0]))
    return DraftComparison([c for _, c in placed if _differs(c, draft)], is_whole=is_whole)


def _replacements(
    incoming: IncomingOutline, draft: Draft, part: range | None
) -> tuple[list[ParagraphMatch], bool]:
    """Return the line-to-paragraph matches, and whether the text is whole. Raises NotPlaced."""

    def match_to(indexes: Sequence[int]) -> OutlineMatch:
        old = ((n, draft.paragraphs[n].kind, draft.paragraphs[n].text) for n in indexes)
        return OutlineMatch(split_sections(old), incoming)

    body = body_indexes(draft)
    if not incoming.sections:
        raise UnusableAnswer("这些文字不像一份文稿，正文没有改动。")
    if not body:
        end = max(
            (n + 1 for n, p in enumerate(draft.paragraphs) if p.kind in HEAD_KINDS), default=0
        )
        return [
            ParagraphMatch(end, new=[n for section in incoming.sections for n in section.lines])
        ], True
    match = match_to(body)
    inside = [n for n in body if part is not None and n in part]
    if match.is_whole or (inside == body and not incoming.omissions):
        return match.replace_all(keeps_frame=inside != body), True
    found = match.replace_parts()
    # A model that was asked for one part may send its neighbours too.
    headings = {n for n in body if draft.paragraphs[n].level}
    has_others = any(
        replacement.new and headings.intersection(replacement.old) - {*inside}
        for replacement in found
    )
    if inside and not (incoming.omissions or (has_others and len(incoming.sections) > 1)):
        heading = draft.paragraphs[inside[0]]
        if (
            heading.level
            and "。" not in heading.text
            and incoming.sections[0].level != heading.level
        ):
            inside = inside[1:] or inside
        return match_to(inside).replace_all(keeps_frame=False), False
    if not found:
        raise NotPlaced
    return found, False


def _compare_paragraph(lines: Sequence[IncomingLine], draft: Draft, index: int) -> DraftComparison:
    """Return the changes for lines that replace paragraph `index`, however unlike it they are."""
    old = draft.paragraphs[index]
    own = [line for line in lines if line.voice is not LineVoice.OMISSION]
    first = next((line for line in own if line.voice is not LineVoice.CHAT), None)
    changes = []
    for line in sorted(own, key=lambda candidate: candidate is not first):
        is_remark = line is not first and line.voice is not LineVoice.PAPER
        if len(own) == 1 and fuzz.ratio(line.text, old.text) >= MIN_MOVED_RATIO:
            first, is_remark = line, False
        change = _change(line, index + (line is not first), is_new=line is not first)
        changes.append(change.model_copy(update={"is_afterword": is_remark, "kind": ""}))
    return DraftComparison([change for change in changes if _differs(change, draft)])


def _as_in_draft(
    lines: Sequence[IncomingLine], draft: Draft, body: Sequence[int]
) -> Iterator[IncomingLine]:
    """Yield the lines, giving those that the draft already has its kind and line breaks.

    A line that resembles the draft counts as the paper's text, not as a chat model's remark.
    """
    known = {bare_words(p.text): p for p in draft.paragraphs}
    texts = [draft.paragraphs[n].text for n in body]
    waiting = [*reversed(lines)]
    while waiting:
        line = waiting.pop()
        is_split = waiting and bare_words(line.text + waiting[-1].text) in known
        if is_split and (waiting[-1].voice is LineVoice.CHAT or not parse_numbering(line.text)):
            rest = waiting.pop()
            line = replace(line, text=line.text + rest.text, cited=line.cited + rest.cited)
        omission = OMISSION.search(line.text)
        if same := known.get(bare_words(line.text)):
            yield replace(line, kind=same.kind, voice=LineVoice.PAPER)
        elif omission and omission.start() and parse_numbering(line.text):
            yield replace(line, text=line.text[: omission.start()])
            yield IncomingLine(omission[0], voice=LineVoice.OMISSION)
        elif (
            line.voice is not LineVoice.PAPER
            and any(fuzz.ratio(line.text, text) >= MIN_MOVED_RATIO for text in texts)
        ) or (
            line.voice is LineVoice.DOUBTFUL
            and pair_paragraphs(texts, [line.text], MIN_PARAGRAPH_LIKENESS)
        ):
            yield replace(line, voice=LineVoice.PAPER)
        else:
            yield line


def _frame_changes(
    lines: Sequence[IncomingLine], draft: Draft, body: Sequence[int]
) -> tuple[list[tuple[int, ParagraphChange]], set[int]]:
    """Return the changes to title, greeting, signature and annexes, and the line numbers used.

    Parts that the text lacks are kept, and so is the signature where a model has made one up.
    """
    inside, is_marked = set(body), any(line.has_mark for line in lines)
    free = {n: p for n, p in enumerate(draft.paragraphs) if n not in inside and p.kind not in ROWS}
    changes, used = [], set()
    for number, line in enumerate(lines):
        is_frame = line.kind in HEAD_KINDS | FOOT_KINDS
        if not is_frame and line.voice is not LineVoice.CHAT:
            continue
        ratios = {n: fuzz.ratio(line.text, p.text) for n, p in free.items()}
        kin = [
            n
            for n, p in free.items()
            if (p.kind == line.kind if is_frame else ratios[n] >= MIN_MOVED_RATIO)
        ]
        if kin:
            index = max(kin, key=ratios.__getitem__)
            kind = free.pop(index).kind
            if not (is_marked and kind in FOOT_KINDS):
                changes.append((number, _change(replace(line, kind=kind), index)))
        elif line.kind in HEAD_KINDS:
            at = (
                changes[-1][1].index + (not changes[-1][1].is_new)
                if changes
                else min(body, default=0)
            )
            changes.append((number, _change(line, at, is_new=True)))
        elif line.kind in FOOT_KINDS:
            at = max(body, default=len(draft.paragraphs) - 1) + 1
            changes.append((number, _change(line, at, is_new=True)))
        else:
            continue
        used.add(number)
    return changes, used


def _changes(
    replacement: ParagraphMatch, lines: Sequence[IncomingLine], draft: Draft
) -> Iterator[tuple[int, ParagraphChange]]:
    """Yield each change with the number of its line, pairing paragraphs that are alike."""
    old, new, at = replacement.old, replacement.new, replacement.at
    texts = [draft.paragraphs[n].text for n in old]
    if len(old) == len(new) == 1 and _repeats_lead(lines[new[0]], texts[0]):
        yield new[0], ParagraphChange(index=at, text=texts[0])
        return
    pairs = pair_paragraphs(texts, [lines[n].text for n in new], MIN_SHOWN_LIKENESS)
    done_old = done_new = 0
    for new_end, old_end in [*pairs.items(), (len(new), len(old))]:
        couples = [*zip_longest(old[done_old:old_end], new[done_new:new_end])]
        couples += zip(old[old_end : old_end + 1], new[new_end : new_end + 1], strict=True)
        for index, number in couples:
            if index is None:
                yield number, _change(lines[number], at, is_new=True)
                continue
            at = index + 1
            if number is None:
                yield -1, ParagraphChange(index=index, text="", is_guess=replacement.is_guess)
            else:
                yield number, _change(lines[number], index)
        done_old, done_new = old_end + 1, new_end + 1


def _repeats_lead(line: IncomingLine, old: str) -> bool:
    """Whether the line is only the heading with which the old paragraph begins."""
    return (
        line.kind != BODY
        and bare_words(line.text).rstrip("。") == bare_words(old).partition("。")[0]
    )


def _change(line: IncomingLine, index: int, *, is_new: bool = False) -> ParagraphChange:
    kind = line.kind if line.kind in HEAD_KINDS | FOOT_KINDS else ""
    return ParagraphChange(index=index, text=line.text, is_new=is_new, cited=line.cited, kind=kind)


def _remark(
    number: int, line: IncomingLine, placed: Sequence[tuple[int, ParagraphChange]]
) -> ParagraphChange:
    """Return an unchecked insertion of a likely chat remark, after the line that it followed."""
    earlier = [pair for pair in placed if 0 <= pair[0] < number]
    at = min(change.index for _, change in placed)
    if earlier:
        _, before = max(earlier, key=lambda pair: pair[0])
        at = before.index + (not before.is_new)
    return _change(line, at, is_new=True).model_copy(update={"is_afterword": True})


def _differs(change: ParagraphChange, draft: Draft) -> bool:
    if change.is_new or not change.text:
        return True
    return bare_words(change.text) != bare_words(draft.paragraphs[change.index].text)

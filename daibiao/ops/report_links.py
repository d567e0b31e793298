"""Fill the blanks of `report` from the links in a model's reply."""

from dataclasses import dataclass, replace
from typing import Any

from daibiao.ops.link_options import answer_json
from daibiao.papers.reports.assistant.linking.answer import LinkAnswer
from daibiao.papers.reports.checking.linked_values import LinkedValue
from daibiao.papers.reports.checking.linking import with_links
from daibiao.papers.reports.checking.reading import read_paper
from daibiao.papers.reports.drafts.compose import RenewedText, UnfilledPlace
from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.editing.fillings import fill_from_links
from daibiao.papers.reports.facts.phrase_meanings import guessed_chips
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.values import as_json

NO_FACT = "大模型认为台账里没有这个数，请核对后填写"


@dataclass(frozen=True)
class LinkedRenewal:
    """An updated text after the links of a model's reply were applied.

    `filled` has the values that they wrote, by offsets in the uploaded template. `rest` is the
    update without those spans. `remarks` quote each sentence that the model remarked on.
    """

    answer: LinkAnswer
    document: Document
    filled: dict[tuple[int, int], LinkedValue]
    rest: RenewedText
    remarks: list[str]


def fill_by_answer(composed: RenewedText, answer: LinkAnswer, facts: ReportFacts) -> LinkedRenewal:
    """Fill an updated text's blanks from the links in a model's reply, without storing it."""
    linked = with_links(composed.document, answer.links, facts)
    result = fill_from_links(linked, facts, guessed_chips(composed.draft, facts.scope.town))
    spans = {composed.edited.back(one.start, one.end): one for one in result.fillings}

    def is_kept(start: int, end: int) -> bool:
        return not any(first < end and start < last for first, last in spans)

    opened = (
        UnfilledPlace(start, end, composed.template[start:end], one.why or NO_FACT)
        for (start, end), one in spans.items()
        if one.linked is None
    )
    still_open = (place for place in composed.open if is_kept(place.start, place.end))
    rest = replace(
        composed,
        bindings=tuple(one for one in composed.bindings if is_kept(one.slot.start, one.slot.end)),
        open=tuple(sorted([*still_open, *opened], key=lambda place: place.start)),
    )
    filled = {composed.tidied.back(*span): one.linked for span, one in spans.items() if one.linked}
    remarks = [
        f"复核意见：{sentence.text}  {answer.remarks[key]}"
        for sentence, key in read_paper(composed.draft, facts).sentence_keys.items()
        if key in answer.remarks
    ]
    return LinkedRenewal(answer, result.document, filled, rest, remarks)


def add_linked_to(document: dict[str, Any], linked: LinkedRenewal | None) -> dict[str, Any]:
    """Return the document with the places that a model's links have filled among the bound."""
    if linked is None:
        return document
    bound = [*document["bound"]]
    for (start, end), value in linked.filled.items():
        amount, is_total = (
            value.value.mention.amount,
            value.exact is None and value.value.fact.total,
        )
        bound.append(
            {
                "start": start,
                "end": end,
                "figure": value.value.fact.key if is_total else None,
                "value": as_json(amount.value) if amount else value.value.mention.words,
                "unit": amount.unit if amount else "",
                "claim": value.value.name,
                "filter": {},
                "beside": [],
                "linked_by": "model",
            }
        )
    in_order = sorted(bound, key=lambda one: one["start"])
    answer = answer_json(linked.answer)
    return document | {"bound": in_order, "answer": answer}

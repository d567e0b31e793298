"""Keep the text of a news item with its record, and the words that the speech will have."""

import re
from dataclasses import dataclass

from daibiao.core.registers.actions import save
from daibiao.core.registers.author import Author
from daibiao.lib.news_layout import widen_stops
from daibiao.lib.refusal import Refused
from daibiao.news.days import VAGUE
from daibiao.news.source import split_source
from daibiao.office.entries.register_row import RegisterRow
from daibiao.papers.reports.facts.cleared_news import ClearedNews
from daibiao.papers.reports.facts.material import note_of, refuse_private_words, save_note
from daibiao.papers.reports.facts.phrases import accomplished, sentences
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.stories.hints import (
    may_expose_someone,
    possible_residents,
    tells_of_need,
)
from daibiao.records.events.models import Event, NewsGenre
from daibiao.text.prose.name_tagger.names import is_tagger_available

MAX_PASSAGE_LENGTH = 400
MAX_TOPIC_LENGTH = 30
MAX_RESULT_LENGTH = 200
_OUTER_STOPS = " ，。；：、"


@dataclass(frozen=True, kw_only=True)
class OwnNews:
    """What the clerk said of a news item.

    The speech has its `topic` and `result`, or the passage `told`. One that `is_counted` is the
    office's own, and counts in 简报信息; one that `is_bound` goes into the volume and onto fact
    sheets. A story without an event has the `part` of the report that tells it.
    """

    topic: str = ""
    result: str = ""
    told: str = ""
    part: str = ""
    is_counted: bool = False
    is_bound: bool = False


def may_be_bound(text: str, facts: ReportFacts) -> bool:
    """Return whether the text seems to expose nobody, so that binding it may be proposed."""
    if may_expose_someone(text) or facts.residents.find(text):
        return False
    if not is_tagger_available():
        return not tells_of_need(text)
    return not ClearedNews(text, facts.residents).names_someone_in_need


def may_be_copied(words: str, facts: ReportFacts) -> bool:
    """Return whether words of an original may be proposed as a title, which all read."""
    return may_be_bound(words, facts) and not possible_residents(words, facts.public_names)


def keep_news(entry: RegisterRow, news: str, own: OwnNews, by: Author) -> None:
    """Add the text to the record's material. Raises Refused, NotAllowed."""
    text = "\n".join(news.splitlines())
    refuse_private_words([own.topic, own.result, own.told], entry.township)
    if not (text or own.told or own.topic or own.result):
        return
    note = note_of(entry)
    if text not in note.material:
        # All of the material is bound or none, so earlier text that nobody passed holds it back.
        note.is_material_bound = own.is_bound and (note.is_material_bound or not note.material)
        note.material = f"{note.material}\n{text}".strip()
    elif text == note.material:
        note.is_material_bound = own.is_bound
    if own.told:
        note.passage = as_passage(own.told)
    note.topic = as_topic(own.topic) or note.topic
    note.part = own.part or note.part
    result = as_result(own.result)
    if result not in note.outcome:
        joined = f"{note.outcome}\n{result}".strip()
        if len(joined) > MAX_RESULT_LENGTH:
            raise Refused(f"连同已登记的结果超过了{MAX_RESULT_LENGTH}个字，请删减。")
        note.outcome = joined
    save_note(note=note, by=by)
    if text and own.is_counted:
        count_news(entry.shared, text, by)


def as_topic(typed: str) -> str:
    """Return a topic without the stops around it. Raises Refused unless it is a short phrase."""
    topic = widen_stops(" ".join(typed.split())).strip(_OUTER_STOPS)
    if len(topic) > MAX_TOPIC_LENGTH or re.search("[，。；！？]", topic):
        raise Refused(
            f"主题写几个字就行，如“河道治理”：不带逗号、句号，最多{MAX_TOPIC_LENGTH}个字。"
        )
    return topic


def as_result(typed: str) -> str:
    """Return a result as running text. Raises Refused if a report could not read it out."""
    result = as_passage(typed).strip(_OUTER_STOPS)
    if len(result) > MAX_RESULT_LENGTH:
        raise Refused(f"结果最多{MAX_RESULT_LENGTH}个字，请删减。")
    if vague := VAGUE.search(result):
        raise Refused(f"报告里不说“{vague[0]}”，请删去，或者改成月份。")
    return result


def tells_of_plans(result: str) -> bool:
    """Whether a result seems to say what is still to be done, which a report would leave out."""
    return accomplished(result) != sentences(result)


def as_passage(typed: str) -> str:
    """Return the lines as running text, each with its stop."""
    lines = filter(None, (line.strip() for line in widen_stops(typed).splitlines()))
    return "".join(line if re.search("[。！？；，：]”?$", line) else f"{line}。" for line in lines)


def count_news(event: Event, text: str, by: Author) -> None:
    """Let the event count `text` as the office's own item; "" for none. Raises NotAllowed."""
    if bool(text) == bool(event.news_genre):
        return
    event.refresh_from_db()
    event.news_genre = ""
    if text:
        has_masthead = bool(split_source(text, frozenset()).masthead)
        event.news_genre = NewsGenre.BULLETIN if has_masthead else NewsGenre.NOTE
    save(row=event, township=event.township_id, by=by)

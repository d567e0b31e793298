"""Write the hand-over, reminder and reply letters on a government unit's follow-up tasks."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date

from daibiao.lib.date_text import format_day
from daibiao.papers.meetings.drafts import end_sentence
from daibiao.papers.meetings.unit_letters import letter_to_unit, office_of, placeholder
from daibiao.records.catalogue.follow_ups import SourceRecord
from daibiao.records.supervision.models import FollowUp
from daibiao.records.supervision.replay import OPENS_ROUND, SETS_UNIT, History, history_of
from daibiao.records.supervision.sources import source_kind
from daibiao.records.supervision.steps import OWED, State, Verb
from daibiao.text.documents.paper import Paper, body, line

HAND_OVER, URGE, REPLY = "hand-over", "urge", "reply"
# How a letter opens, by the source's register.
OCCASIONS = {
    "special-reports": "{office}听取和审议了“{title}”",
    "supervised-projects": "{office}组织代表对{title}进行了监督",
    "livelihood-projects": "{office}组织代表对民生实事项目“{title}”进行了监督",
    "appraisals": "{office}组织代表开展了{title}",
    "presidium-meetings": "{title}议定了有关事项",
    "sessions": "{title}提出了有关事项",
}
USUAL_OCCASION = "{office}组织代表开展了“{title}”监督活动"


@dataclass(frozen=True)
class UnitLetters:
    """The follow-up tasks from one event or report that one unit must handle, except dropped ones.

    `source_items` are all the tasks from that event or report, whichever unit has them now.
    """

    unit: str
    items: Sequence[FollowUp]
    source_items: Sequence[FollowUp]

    @property
    def names(self) -> dict[str, str]:
        """The names of the letters that can be written now, by their codes."""
        names = {HAND_OVER: source_kind(self.items[0].book).letter}
        if any(item.state in OWED for item in self.items):
            names[URGE] = "催办函"
        return names | {REPLY: "答复函"}


def letters_by_unit(items: Sequence[FollowUp]) -> dict[str, UnitLetters]:
    """Group the handed-over follow-up tasks of one event or report by responsible unit."""
    handed = [item for item in items if item.handed_over_on and item.state is not State.DROPPED]
    return {
        unit: UnitLetters(unit, [item for item in handed if item.unit == unit], items)
        for unit in dict.fromkeys(item.unit for item in handed)
    }


def write_letter(letters: UnitLetters, code: str, source: SourceRecord, today: date) -> Paper:
    """Return the hand-over, reminder or reply letter `code`, with blanks for what is unknown."""
    write = {HAND_OVER: _hand_over, URGE: _urge, REPLY: _reply}[code]
    histories = [history_of(item) for item in letters.items]
    if code == HAND_OVER:
        histories = _held_on(letters, _last_handed_on(histories, today))
    return write(histories, source, today)


def _last_handed_on(histories: Sequence[History], today: date) -> date:
    return max(
        step.taken_on or today for history in histories if (step := history.latest(*SETS_UNIT))
    )


def _held_on(letters: UnitLetters, day: date) -> list[History]:
    """Return the unit's follow-up tasks as of `day`, even if reassigned or dropped later."""
    then = [history_of(item, day) for item in letters.source_items]
    held = letters_by_unit([history.item for history in then])[letters.unit].items
    return [history for history in then if history.item in held]


def _heading(source: SourceRecord, ending: str) -> str:
    """Return a letter's title, without repeating the 关于 of a report's own title."""
    return f"关于“{source.title.removeprefix('关于')}”{ending}"


def _hand_over(histories: Sequence[History], source: SourceRecord, today: date) -> Paper:
    """Return the letter that hands tasks to a unit, with the deadlines as originally set."""
    first = histories[0].item
    kind, office = source_kind(first.book), office_of(first.township)
    steps = [(history.item, step) for history in histories if (step := history.latest(*SETS_UNIT))]
    occasion = OCCASIONS.get(first.book, USUAL_OCCASION).format(office=office, title=source.title)
    day = f"{format_day(source.day)}，" if source.day else ""
    blocks = [body(f"{day}{occasion}。现将以下{len(steps)}个事项交你单位研究办理：")]
    for number, (item, step) in enumerate(steps, 1):
        deadline = f"（{format_day(step.due_on)}前办结）" if step.due_on else ""
        blocks.append(body(f"{number}.{end_sentence(item.text)}{deadline}"))
    blocks.append(body(f"请明确专人负责，逐项落实，并将落实情况书面报告{office}，经验收后销号。"))
    issued_on = _last_handed_on(histories, today)
    return letter_to_unit(
        first.township, first.unit, _heading(source, f"的{kind.letter}"), blocks, issued_on
    )


def _urge(histories: Sequence[History], source: SourceRecord, today: date) -> Paper:
    owed = [history for history in histories if history.item.state in OWED]
    first = owed[0].item
    office = office_of(first.township)
    blocks = [body(f"{office}就“{source.title}”交你单位办理的事项，尚有{len(owed)}项未办结：")]
    for number, history in enumerate(owed, 1):
        blocks.append(
            body(
                f"{number}.{end_sentence(history.item.text)}（{'，'.join(_terms(history, today))}）"
            )
        )
    blocks.append(body("请抓紧办理并书面答复；不能按期办结的，请说明进展、原因和预计办结时间。"))
    return letter_to_unit(
        first.township, first.unit, _heading(source, "交办事项的催办函"), blocks, today
    )


def _terms(history: History, today: date) -> Iterator[str]:
    opening, due = history.latest(*OPENS_ROUND), history.item.due_on
    if opening and opening.taken_on:
        yield f"{format_day(opening.taken_on)}{opening}"
    if due:
        yield f"应于{format_day(due)}前办结"
    if due and due < today:
        yield f"已逾期{(today - due).days}天"
    if opening and opening.verb == Verb.SEND_BACK:
        yield f"退回理由：{opening.words.rstrip('。')}"


def _reply(histories: Sequence[History], source: SourceRecord, today: date) -> Paper:
    """Return a unit's reply letter, using only its own words from the current round of handling."""
    first = histories[0].item
    answers = [history.in_round(Verb.ANSWER, Verb.PROGRESS) for history in histories]
    blocks = [body(f"现将“{source.title}”交办的{len(histories)}个事项的办理情况答复如下：")]
    for number, (history, answer) in enumerate(zip(histories, answers, strict=True), 1):
        blocks.append(body(f"{number}.{end_sentence(history.item.text)}"))
        if answer and answer.words:
            label = "落实情况" if answer.verb == Verb.ANSWER else "尚在办理"
            blocks += map(body, f"{label}：{end_sentence(answer.words)}".splitlines())
        else:
            blocks.append(body("落实情况：", placeholder("办了什么，结果怎样")))
    if signers := dict.fromkeys(answer.persons for answer in answers if answer and answer.persons):
        blocks.append(body(f"签发人：{'、'.join(signers)}"))
    days = (answer.taken_on if answer and answer.taken_on else today for answer in answers)
    return Paper(
        title=line(_heading(source, "交办事项办理情况的答复")),
        addressee=line(f"{office_of(first.township)}："),
        blocks=tuple(blocks),
        issuer=line(first.unit),
        issued_on=line(format_day(max(days))),
        is_sealed=True,
    )

"""Which event a paragraph speaks of, and which amounts are its own. It needs no database."""

from decimal import Decimal

import pytest

from daibiao.papers.reports.check_results import CheckedValue, Fact, FactTotal, ValueVerdict
from daibiao.papers.reports.checking.fact_index import FactIndex
from daibiao.papers.reports.checking.mentions import MentionReader, ValueMention
from daibiao.papers.reports.checking.named_events import NamedEvent, event_after
from daibiao.papers.reports.checking.names import NameReader
from daibiao.papers.reports.checking.terms import ReadText

READER = MentionReader(NameReader([], [], []), 2025)


def record(register: str, text: str) -> Fact:
    return Fact(key=text, text=text, address=(register, 1))


def total(code: str) -> Fact:
    number = FactTotal(code=code, name="#次", value=Decimal(1), unit="次", said="1")
    return Fact(key=code, text="1次", total=number)


SESSION = record("sessions", "3月3日，召开第七次会议")
TOUR = record("inspections", "6月12日，视察饮水工程")
REPORTS = tuple(record("deputy-reports", f"6月12日，{name}述职") for name in ("周林", "吴梅"))
PROJECT = record("livelihood-projects", "村道硬化，7月24日完工")
INDEX = FactIndex((SESSION, TOUR, *REPORTS, PROJECT), READER)
BEFORE = NamedEvent((record("trainings", "举办培训"),), 0, is_earlier=True)


def marked(text: str) -> tuple[ReadText, ValueMention]:
    """Return the text without its <>, and the value that stood in them."""
    plain = text.replace("<", "").replace(">", "")
    read = ReadText(plain, READER.read(plain))
    return read, next(one for one in read.mentions if one.start == text.index("<"))


@pytest.mark.parametrize(
    ("text", "found", "event"),
    [
        ("<18名>代表参加。", None, BEFORE),
        ("<6月12日>，视察饮水工程。", TOUR, (TOUR,)),
        ("<6月12日>，代表述职。", REPORTS[0], REPORTS),
        ("<6月12日>，代表很忙。", None, (TOUR, *REPORTS)),
        ("<5月8号>，走访选民。", None, ()),
        ("<7月24日>，村道硬化完工。", PROJECT, None),
        ("<6月>，视察饮水工程。", TOUR, (TOUR,)),
        ("<5月>，走访选民。", None, None),
        ("<上半年>，视察饮水工程。", TOUR, None),
        ("召开<第七次会议>。", SESSION, (SESSION,)),
        ("落实<第九次会议>的要求。", None, BEFORE),
        ("<第七次会议>以来，收到建议。", SESSION, None),
        ("<6月12日>以后，收到建议。", TOUR, None),
        ("截至<6月12日>，收到建议。", TOUR, None),
        ("<6月12日>、7月24日，两次视察。", TOUR, None),
    ],
)
def test_the_event_after_a_value(
    text: str, found: Fact | None, event: NamedEvent | tuple[Fact, ...] | None
) -> None:
    read, mention = marked(text)
    value = CheckedValue(
        kind=mention.kind,
        start=mention.start,
        end=mention.end,
        words=mention.words,
        verdict=ValueVerdict.AGREES if found else ValueVerdict.NOT_COMPARED,
        counterpart=found,
    )
    wanted = NamedEvent(event, mention.end) if isinstance(event, tuple) else event
    assert event_after(mention, value, read, BEFORE, INDEX) == wanted


@pytest.mark.parametrize(
    ("text", "is_carried"),
    [
        ("全年之中，6月12日视察了饮水工程。", True),
        ("值得一提，6月12日视察了饮水工程，全年视察5次。", False),
    ],
)
def test_an_event_holds_until_the_text_turns_to_the_year(text: str, *, is_carried: bool) -> None:
    carried = NamedEvent((TOUR,), since=10).carried_past(text)
    assert carried == (NamedEvent((TOUR,), 0, is_earlier=True) if is_carried else None)


@pytest.mark.parametrize(
    ("event", "is_earlier", "text", "meant", "is_own"),
    [
        (TOUR, False, "提出意见<4条>。", None, True),
        (TOUR, False, "全年提出意见<4条>。", None, False),
        (TOUR, False, "提出意见<4条>，全年最多。", None, True),
        (TOUR, True, "<18名>代表参加。", SESSION, True),
        (TOUR, False, "村道硬化投资<134万元>。", PROJECT, False),
        (TOUR, False, "当天追加投资<134万元>。", PROJECT, True),
        (TOUR, False, "追加投资<134万元>，当天到账。", PROJECT, False),
        (TOUR, False, "举办培训<1次>。", total("training.sessions"), True),
        (TOUR, True, "举办培训<1次>。", total("training.sessions"), False),
        (TOUR, True, "收到建议<3件>。", total("suggestions.received"), True),
        (TOUR, True, "接待群众<30人次>。", total("reception.visitors"), True),
        (SESSION, False, "票决民生实事<4项>。", total("livelihood.chosen"), False),
        (SESSION, False, "收到建议<3件>。", total("suggestions.received"), True),
        (TOUR, False, "查看民生实事<4项>。", total("livelihood.chosen"), True),
    ],
)
def test_whether_an_amount_is_the_events_own(
    event: Fact, text: str, meant: Fact | None, *, is_earlier: bool, is_own: bool
) -> None:
    read, amount = marked(text)
    assert NamedEvent((event,), 0, is_earlier).owns(amount, read.words, meant) is is_own


def test_what_stands_before_the_day_does_not_end_its_event() -> None:
    read, amount = marked("今年6月12日，提出意见<4条>。")
    assert NamedEvent((TOUR,), since=7).owns(amount, read.words, None)

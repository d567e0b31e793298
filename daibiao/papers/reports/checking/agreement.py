"""Compare a value in a text with one recorded value, and write the message and the correction."""

from decimal import ROUND_CEILING, ROUND_HALF_UP, Decimal

from daibiao.lib.date_text import format_day, format_month_day
from daibiao.lib.excerpts import excerpt
from daibiao.papers.reports.checking.fact_index import RecordedValue
from daibiao.papers.reports.checking.mentions import ValueMention
from daibiao.papers.reports.facts.details import MYRIAD
from daibiao.papers.reports.values import format_number
from daibiao.text.prose.quantities.amounts import Amount, Bound

MAX_QUOTED_CHARS = 30
# Those who came twice are two 人次 and one 人, so the second of each pair may be the smaller.
HEAD_COUNTS = (("人次", "名"), ("户次", "户"))
_OF_EVENTS = frozenset({"次", "件"})  # a year has 两项调研 or 两次调研
_OF_MATTERS = frozenset({"件", "条"})  # but 两次会议 are never 8件建议

TEN = 10


def are_kindred(said: ValueMention, value: RecordedValue) -> bool:
    """Whether two values' measure words differ but may count the same things: 人次 and 名."""
    families = {said.family, value.mention.family}
    units = {mention.amount.unit for mention in (said, value.mention) if mention.amount}
    is_of_events = (
        families == _OF_EVENTS and value.fact.total is not None and units.isdisjoint(_OF_MATTERS)
    )
    return is_of_events or families in map(set, HEAD_COUNTS)


def says_in_kindred_words(said: ValueMention, value: RecordedValue) -> bool:
    """Whether the text's value agrees with the recorded one, allowing a related measure word.

    For example, persons (名) may stand for attendances (人次).
    """
    if said.amount and value.mention.amount and are_kindred(said, value):
        return said.amount.says(value.mention.amount)
    return said.says(value.mention)


def says_total(said: ValueMention, total: RecordedValue) -> bool:
    """Whether the text's amount agrees with a total, in any measure word and if rounded."""
    amount, recorded = said.amount, total.mention.amount
    if amount is None or recorded is None:
        return False
    if not amount.unit and total.mention.family == "元" and amount.value * MYRIAD == recorded.value:
        return True  # a cell below 万元
    if amount.says(recorded):
        return True
    may_be_rounded = said.family == "%" or amount.scale > 1
    is_exact = {amount.bound, recorded.bound} == {Bound.EXACT}
    return may_be_rounded and is_exact and is_rounded_from(amount, recorded.value)


def is_rounded_from(amount: Amount, exact: Decimal) -> bool:
    """Whether the amount is the exact value, rounded to as many digits as it has."""
    last_digit = Decimal(1).scaleb(min(0, int(amount.written.normalize().as_tuple().exponent)))
    return (exact / amount.scale).quantize(last_digit, ROUND_HALF_UP) == amount.written


def contradicts(said: ValueMention, value: RecordedValue) -> bool:
    """Whether the two values cannot both be true; a lower bound or a bare month may differ."""
    recorded = value.mention
    if said.time and recorded.time:
        return not recorded.time.covers(said.time) and not said.time.is_year
    if not (said.amount and recorded.amount):
        return True
    if recorded.amount.bound is Bound.VAGUE:
        return False
    if recorded.amount.bound is Bound.AT_LEAST and said.amount.value >= recorded.amount.value:
        return False
    if are_kindred(said, value):
        return not (value.fact.total and may_count_repeats(said, recorded))
    if said.family and said.family != recorded.family:
        return said.amount.written == recorded.amount.written  # 800吨 for 800米
    return True


def may_count_repeats(said: ValueMention, recorded: ValueMention) -> bool:
    """Whether two head counts are both true if some people came twice: 50人 beside 66人次."""
    if not (said.amount and recorded.amount):
        return False
    is_more = said.amount.value > recorded.amount.value
    larger_first = (said, recorded) if is_more else (recorded, said)
    return tuple(mention.family for mention in larger_first) in HEAD_COUNTS


def _quoted_name(value: RecordedValue) -> str:
    """Return a value's description, shortened unless a total's, which ends in its number."""
    return value.name if value.fact.total else excerpt(value.name, MAX_QUOTED_CHARS)


def difference_message(said: ValueMention, value: RecordedValue) -> str:
    """Return the message that the records have another value, naming the record if needed."""
    name, fact = _quoted_name(value), value.fact
    message = f"依据里是“{name}”，不是“{said.words}”"
    if fact.total or value.sentence or fact.text.startswith(value.name):
        return message
    return f"{message}（依据：{excerpt(fact.text, MAX_QUOTED_CHARS)}）"


def question_message(said: ValueMention, value: RecordedValue) -> str:
    """Return a message that asks whether the text's value means this differing recorded one."""
    name, fact = _quoted_name(value), value.fact
    is_whole = fact.total or value.sentence or fact.text.startswith(value.name)
    source = "" if is_whole else f"（依据：{excerpt(fact.text, MAX_QUOTED_CHARS)}）"
    where = "信息稿" if value.sentence else "台账"
    return f"写的是“{said.words}”，{where}里有“{name}”，说的是不是这个数{source}"


def disagreement_message(said: ValueMention, column: RecordedValue) -> str:
    """Return the message that a news item and its record have different values."""
    return f"信息稿里是“{said.words}”，这件事的记录里是“{_quoted_name(column)}”，请看以哪个为准"


def correction(said: ValueMention, recorded: ValueMention, year: int) -> str:
    """Return the recorded value worded to replace the text's; "" if it is a lower bound."""
    if said.amount and recorded.amount:
        if recorded.amount.bound is Bound.AT_LEAST:
            return ""
        if said.is_bare and said.amount.unit:  # its unit stands in the column's heading
            return written_like(said, recorded.amount.value)
        is_plain = said.amount.scale == recorded.amount.scale == 1
        is_same_kind = said.family == recorded.family or {said.family, recorded.family} == {
            "次",
            "件",
        }
        if not said.amount.unit or (is_plain and is_same_kind):
            number, _, rest = recorded.words.rpartition(recorded.amount.unit or " ")
            return number + said.amount.unit + rest if number else recorded.words
    if not (recorded.time and recorded.time.days and recorded.time.is_within_month):
        return recorded.words
    first, last = recorded.time.days.first, recorded.time.days.last
    has_year = first.year != year or said.words[:4].isdecimal()
    words = format_day(first) if has_year else format_month_day(first)
    if first == last and said.words.endswith(("日", "号")):
        return words
    return words.partition("月")[0] + "月"


def _round_below(number: Decimal) -> Decimal:
    """Return a round number strictly below this one: 190 for 197 and for 200, 7 for 8."""
    step = TEN if number > TEN else 1
    return max(Decimal(0), (number / step).to_integral_value(ROUND_CEILING) - 1) * step


def written_like(said: ValueMention, value: Decimal) -> str:
    """Format a value in the unit that the text's amount uses: 680000 as 68万元."""
    if said.amount is None:
        return format_number(value)
    unit = (
        said.words[said.amount.number[1] - said.start :].removesuffix("以上").removesuffix("左右")
    )
    unit = "".join(sign for sign in unit if sign not in "余多 ")
    is_spelt_out = said.words.startswith("百分之")
    number = value / said.amount.scale
    return format_number(_round_below(number) if said.is_exceeded else number) + (
        "%" if is_spelt_out else unit
    )

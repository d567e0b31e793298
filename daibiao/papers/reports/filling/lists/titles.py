"""Parse the title of a form's table into filters on the records that it lists."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from daibiao.figures.register_queries.columns import ChoiceColumn
from daibiao.figures.register_queries.roster import LEVEL
from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.filling.lists.registers import DEPUTIES, ListedRegister
from daibiao.text.prose.lexicon.times import SESSION
from daibiao.text.prose.periods import read_period

MAX_TITLE_CHARS = 60
_NO_TITLE = lazy_re("[：:。\t]|^附[件表录]?\\s*\\d*$")
_ANNEX = lazy_re(
    r"^(?:附[件表录]?\d*|表\d+|[一二三四五六七八九十]+、|[（(][一二三四五六七八九十]+[）)])"
)
_ANY_FORM = lazy_re(
    r"[XxＸ×_＿]{2,}(?:年度?|[县市区镇乡]|街道)?|第?[一二三四五六七八九十\d]+届|本届|年度|季度"
    "|(?:各|全|本)?(?:乡镇|镇街|街道)|[各全本][镇乡]|人民代表大会|人大|主席团(?!成员|会议)|工委"
    "|情况|汇总|统计|登记|一览|明细|花?名册|名单|清单|台账|目录|记录|信息|基本|工作|报送|上报|摸底"
    r"|[表簿册及和与的暨各]|\W"
)
_OFFICE_ABOVE = lazy_re("^[\u4e00-\u9fff]{2,6}?[县市区](?=各?乡镇|[\u4e00-\u9fff]{2,4}[镇乡]人大)")
_LEVELS = (
    (lazy_re("[各三四五]级|[市县乡镇、]{2,}两级"), ()),
    (lazy_re("县级|县(?=人大代表|代表)"), ("county",)),
    (lazy_re("市级|市(?=人大代表|代表)"), ("city",)),
    (lazy_re("[镇乡]级|[镇乡](?=人大代表|代表)"), ("township",)),
)
# Words that choose rows, where they are not the label of a choice: (words, key, values).
_CONDITIONS = {
    DEPUTIES: (
        ("妇女|女性?", "sex", ("female",)),
        ("(?:中共)?党员", "party", ("cpc",)),
        ("主席团成员", "presidium", ("yes",)),
    ),
    "suggestions": (
        ("重点(?:督办)?", "is_key", ("yes",)),
        ("闭会(?:期间)?", "in_session", ("no",)),
        ("(?:会议|大会|人代会)期间", "in_session", ("yes",)),
        ("已办结", "concluded", ("concluded",)),
    ),
    "livelihood-projects": (
        ("候选", "candidate", ("candidates",)),
        ("票决(?!制)(?:确定|产生)?", "chosen", ("chosen",)),
    ),
}


@dataclass(frozen=True)
class TitleReading:
    """The filters that a list's title names, and its `unread` words, which may be others."""

    conditions: dict[str, tuple[str, ...]]
    unread: str


def title_among(lines: Sequence[str]) -> str:
    """Return the nearest of the lines above a table that is a title or a caption."""
    titles = (one for one in lines if len(one) <= MAX_TITLE_CHARS and not _NO_TITLE.search(one))
    return next((one for one in titles if bare_title(one)), "")


def bare_title(title: str) -> str:
    """Return a title without its spaces, its number and its period."""
    words = _ANNEX.sub("", "".join(title.split()))
    named = read_period(words)
    return (named.rest if named.words else words).strip("（）()")


def read_title(title: str, listed: ListedRegister, names: Sequence[str]) -> TitleReading:
    """Parse a list's title into row filters, ignoring the `names` of the town, county and owner.

    The last name is that of the deputy, group, home or session that the paper is about, or "".
    """
    words = bare_title(title)
    for name in filter(None, names):
        words = words.replace(name, "　")
    words, conditions = _OFFICE_ABOVE.sub("", words), dict[str, tuple[str, ...]]()
    if listed.slug == DEPUTIES:
        words, levels = _without_level(words)
        conditions |= {LEVEL: levels} if levels else {}
    for pattern, key, values in wordings_of_conditions(listed):
        words, times = lazy_re(pattern).subn("　", words)
        if times:
            conditions[key] = (*conditions.get(key, ()), *values)
    if names[-1]:  # the paper is on that session, if it names one
        words = lazy_re(SESSION).sub("", words)
    for word in ("人民代表大会", *listed.title_words):  # before 代表 is taken out of it
        words = words.replace(word, "　")
    time = read_period(title)
    unclear = time.words if time.is_unclear and listed.source.day else ""
    return TitleReading(conditions, unclear + _ANY_FORM.sub("", words))


def measure_in_title(title: str, listed: ListedRegister) -> str:
    """Return the words of a table's title that say what is counted.

    For 2026年各代表之家接待群众人次统计表 these are 接待群众人次.
    """
    words = bare_title(title)
    for noun in sorted(listed.nouns, key=len, reverse=True):
        words = words.replace(noun, "　", 1)
    return _ANY_FORM.sub("", words)


def _without_level(words: str) -> tuple[str, tuple[str, ...]]:
    """Return a roster's title without its level words, and those levels; township by default."""
    if "乡镇" in words and "两级" not in words:
        words = words.replace("乡镇", "　")
    for pattern, levels in _LEVELS:
        if match := pattern.search(words):
            named = {"市": "city", "县": "county", "乡": "township", "镇": "township"}
            both = dict.fromkeys(named[sign] for sign in match[0] if sign in named)
            return pattern.sub("　", words), levels or tuple(both)
    return words, ("township",)


def wordings_of_conditions(listed: ListedRegister) -> Iterator[tuple[str, str, tuple[str, ...]]]:
    """Yield (pattern, column key, values) for each phrase in a title that filters the rows."""
    yield from _CONDITIONS.get(listed.slug, ())
    own = "".join(listed.title_words)
    for key, column in listed.conditions.items():
        options = column.options.items() if isinstance(column, ChoiceColumn) else ()
        for value, option in options if key not in {LEVEL, "also"} else ():
            label = option.label.partition("（")[0]
            if len(label) > 1 and label.isalnum() and label not in own:
                yield f"(?<![不非未]){label}", key, (value,)

"""One column's heading, and the ways in which it is looked up."""

import re
from dataclasses import dataclass
from functools import lru_cache
from typing import Any

from daibiao.office.parsing.colloquial import formalize_heading, is_colloquial
from daibiao.office.parsing.schemas import SEQ, all_known_headings, heading_frequencies
from daibiao.office.parsing.similarity import is_due
from daibiao.office.parsing.spelling import plain, unit_of
from daibiao.office.parsing.synonyms import find_known_variant

# Columns that only number, sign or total the others.
_AUXILIARY = re.compile(
    r"(签字|签名|盖章|签章|签收|签领|领讫)$|(?<!概)率$|百分比|占比|比例|^(合计|小计|总计|累计|排名|名次)"
    r"|(?:档案|装盒|卷宗|存放柜)(?:编?号|位置)?$"
)
LEVEL_HEADING = re.compile(
    r"(?:是否(?:[是为]|担任|兼任?)?)?本?(?:乡镇|[镇乡县区市州省])(?:[一本]?级)?(?:人大)?(?:代表)?"
)
_CORNER = re.compile(r"[\\／/|]")
_EXPORT_SUFFIX = re.compile(r"(?:名称|描述)$")
MIN_FRAGMENT_LENGTH = 3
_GROUP_SUFFIX = re.compile(r"(?<=..)(?:情况|信息|过程|记录)$")
_SHARE = re.compile(r"(?:占比|比例|百分比|比率|[^效功]率)(?:[（(][%％][)）])?$")
MIN_COMPOUND_LENGTH = 4
_PERSON_UNITS = ("人", "人次", "名")  # 当天来访（人） counts them
MAX_REGISTERS_PER_WORD = 2  # a more widespread word is no evidence
_PERSONAL_HEADINGS = frozenset(["姓名", "性别", "民族", "学历", "党派", "年龄", "籍贯"])
_AND = re.compile(r"[、，,；;/／及和与＋+\n]")


def corner_words(text: str) -> tuple[str, ...]:
    """Split a matrix's corner cell: 设施\\代表之家; the lower left one comes first."""
    parts = [plain(part) for part in _CORNER.split(text)] if _CORNER.search(text) else []
    return tuple(parts) if len(parts) == 2 and all(parts) else ()


@dataclass(frozen=True, slots=True)
class ColumnHeading:
    """One column's heading; `parent` is the spanning heading in the row above."""

    column: int
    text: str
    parent: str = ""
    below: Any = ""

    @property
    def spellings(self) -> tuple[str, ...]:
        """The ways to look it up, best first."""
        return _spellings(self.text, self.parent)

    @property
    def counts(self) -> bool:
        """Whether its brackets say that people are counted there: 编组（人）."""
        return unit_of(self.text) in _PERSON_UNITS

    @property
    def unit(self) -> str:
        return unit_of(self.text) or unit_of(self.parent)


@lru_cache(maxsize=8192)
def _spellings(text: str, parent: str) -> tuple[str, ...]:
    """Return the lookup keys.

    An unknown word stays last, as its synonym may fit another register.
    """
    *longer, own = _literal_spellings(text, parent)
    people = (
        f"{own}人数" if unit_of(text) in _PERSON_UNITS and own not in all_known_headings() else ""
    )
    return (*longer, *filter(None, [find_synonym(own), people]), own)


def find_synonym(word: str) -> str:
    """Return the known heading for an unknown one (走访日期 for 探访日期), or ""."""
    if word in all_known_headings():
        return ""
    whether = f"是否{word}"
    return (
        whether
        if len(word) >= MIN_COMPOUND_LENGTH and whether in all_known_headings()
        else find_known_variant(word, all_known_headings())
    )


def _literal_spellings(text: str, parent: str) -> tuple[str, ...]:
    bare, group = plain(text), plain(parent)
    own = bare if bare in all_known_headings() else canonical_heading(bare)
    if (
        "的" in own
        and own not in all_known_headings()
        and (short := own.replace("的", "")) in all_known_headings()
    ):
        own = short  # 接待的代表
    if (
        own not in all_known_headings()
        and (bracketed := plain(unit_of(text)))
        and 0 < heading_frequencies().get(bracketed, 0) <= MAX_REGISTERS_PER_WORD
    ):
        own = bracketed  # 协助人（副组长）
    corner = tuple(part for part in corner_words(text) if part not in (own, unit_of(text)))
    formal = canonical_heading(bare) if own == bare and is_colloquial(bare) else own
    same = formal in all_known_headings() and is_due(formal) is is_due(
        own
    )  # 最晚哪天改完 is no 改完时间
    if formal != own and same and not (group or corner):
        return own, formal  # 咋帮 may head a column here and be a question there
    if not group or group == own:
        return (own, *corner)
    joined = _GROUP_SUFFIX.sub("", group) + own  # 时间 under 当选情况 is 当选时间
    return (
        joined
        if group + own not in all_known_headings() and joined in all_known_headings()
        else group + own,
        own,
    )


def canonical_heading(bare: str) -> str:
    """Return the standard form of a colloquial or system-exported heading.

    代表产生方式名称 becomes 产生方式, and 当前办理状态名称 becomes 办理状态.
    """
    own = formalize_heading(bare)
    if own in all_known_headings() or not (stem := _EXPORT_SUFFIX.sub("", own)) or stem == own:
        return own
    shorter = (stem[at:] for at in range(len(stem) - MIN_FRAGMENT_LENGTH + 1))
    return next((word for word in shorter if word in all_known_headings()), own)


def is_auxiliary_heading(word: str) -> bool:
    """Return whether the column adds no data: a serial number, signature, total or rate."""
    return word in SEQ or bool(_AUXILIARY.search(word))


def is_share(heading: ColumnHeading) -> bool:
    """Return whether the heading asks for a share (占比, 满意率), which counts nothing."""
    return bool(_SHARE.search(heading.spellings[-1]))


def is_grouped_date(spellings: tuple[str, ...]) -> bool:
    """Return whether only the parent heading says which date it is: 日期 under 回访农户."""
    return len(spellings) > 1 and spellings[-1] in ("日期", "时间")


def heading_parts(text: str) -> list[str]:
    """Split a heading at its commas and conjunctions, whether or not the parts are known."""
    return [word.strip() for word in _AND.split(text) if word.strip()]


def headings_in(text: str) -> list[str]:
    """Split a combined heading (时间、地点); return [] if it is one known word."""
    words = heading_parts(text)
    if plain(text) in all_known_headings():
        return []
    if len(words) < 2:
        return _split_compound(plain(text))
    return words if all(map(_is_known, words)) else []


def _is_known(word: str) -> bool:
    bare = plain(word)
    return bare in all_known_headings() or formalize_heading(bare) in all_known_headings()


def _split_compound(word: str) -> list[str]:
    """Split two headings written as one word: 性别民族."""
    if word in ("时间地点", "日期地点"):
        return [word[:2], word[2:]]
    if (
        len(word) != MIN_COMPOUND_LENGTH
        or word[:2] not in _PERSONAL_HEADINGS
        or word[2:] not in _PERSONAL_HEADINGS
    ):
        return []
    return [word[:2], word[2:]]

"""Void the rows that are test entries, repeat an earlier matter, or state no opinion."""

import re
from dataclasses import dataclass, field

from daibiao.lib.cell_text import remove_spaces
from daibiao.office.parsing.lines import ImportLine, LineStanding
from daibiao.office.parsing.values import as_text
from daibiao.records.catalogue import BY_CODE

_REPEAT_PREFIX = re.compile(
    r"^[（(【\[]?(?:重访|重信|重复(?:来访|来信|信访|反映|投诉|来电)|(?:再次|二次|又来)(?:来访|反映|上访)?)"
    r"[）)】\]:：，,]\s*"
)
_NO_OPINION = re.compile(
    r"(?:没有?|无|未)(?:提出?|有|反映|说|讲)?(?:什么|啥|具体)?(?:意见|建议|问题|诉求|事情?)(?:$|[，,。；;])"
)
_NEGATIONS = "没无未"
OPINIONS = "G13"
_TRIGGER_CHARS = frozenset("（(【[重再二又测试tT")
_TRIAL = re.compile(
    r"(?:测试|试填|试一下|试试|test)(?:数据|答卷|件)?\d*"
    r"|测试(?:一下)?(?:看看|能不能|是否|是不是|可不可以)[^，。；]{0,8}",
    re.IGNORECASE,
)


def is_no_opinion(raw: object) -> bool:
    """Whether the text says that a visitor raised no opinion."""
    return (
        isinstance(raw, str)
        and raw[:1] in _NEGATIONS
        and bool(_NO_OPINION.match(remove_spaces(raw)))
    )


@dataclass
class RepeatRule:
    """Voids test entries, repeats and non-opinions; `subjects` has each (subject, row) seen."""

    register: str
    subjects: list[tuple[str, int]] = field(default_factory=list)

    def __post_init__(self) -> None:
        self.title = BY_CODE[self.register].title

    @property
    def applies(self) -> bool:
        return True

    def mark(self, line: ImportLine) -> None:
        """Void the record, with a notice, if it is a repeat, a test entry or states no opinion."""
        subject = as_text(line.values.get(self.title)).strip()
        if not subject or line.standing is not LineStanding.CONFIRMED:
            return
        if subject[0] in _NEGATIONS and self.register == OPINIONS and is_no_opinion(subject):
            self._void(line, self.title, f"写的是“{subject}”，不是一条意见，不计入")
            return
        if subject[0] not in _TRIGGER_CHARS:  # fast path for nearly every line
            self.subjects.append((subject, line.row))
            return
        text = remove_spaces(subject)
        if _TRIAL.fullmatch(text):
            self._void(line, self.title, f"内容只写了“{text}”，按试填处理，不计入")
            return
        match = _REPEAT_PREFIX.match(text)
        if match is None:
            self.subjects.append((subject, line.row))
        elif first := self._first(text[match.end() :]):
            self._void(line, self.title, f"与第{first}行是同一件事，不重复计入")

    def _first(self, text: str) -> int | None:
        """Return the first row with this subject, or None."""
        return next((row for subject, row in self.subjects if remove_spaces(subject) == text), None)

    @staticmethod
    def _void(line: ImportLine, name: str, why: str) -> None:
        line.standing = LineStanding.VOID
        line.repair("told_again", why, field=name)

"""Resolve an office's own codes: 01 under 村码 is a village, D12 in any column a deputy."""

import re
from dataclasses import dataclass, field

from daibiao.office.parsing.colloquial import formalize_heading
from daibiao.office.parsing.spelling import plain

Names = dict[str, str]
_HOME = "代表之家"
_DISTINCTIVE_CODE = re.compile(r"[A-Za-z]{1,4}[-－]?\d{1,6}")
_QUALIFIED_NAME = re.compile(r"(.+)（(.+)）")


@dataclass
class CodeTables:
    """Code tables by heading; `titles` says what each table names.

    `anywhere` has the codes with a letter, which are unambiguous in any column.
    """

    by_heading: dict[str, Names] = field(default_factory=dict)
    titles: dict[str, str] = field(default_factory=dict)
    anywhere: Names = field(default_factory=dict)

    def heading_of(self, text: str) -> str:
        """Return the code heading that the text is or asks for (家号 for 用在哪个家), or ""."""
        if (heading := plain(text)) in self.by_heading:
            return heading
        formal = formalize_heading(heading)
        return next((h for h, title in self.titles.items() if title == formal == _HOME), "")

    def learn(self, heading: str, title: str, names: Names) -> None:
        """Add a code table. Earlier meanings win, unless a new one distinguishes namesakes."""
        distinctive = {
            code: name for code, name in names.items() if _DISTINCTIVE_CODE.fullmatch(code)
        }
        self.titles.setdefault(heading, title)
        for known, new in (
            (self.by_heading.setdefault(heading, {}), names),
            (self.anywhere, distinctive),
        ):
            known |= {
                c: n for c, n in new.items() if c not in known or _QUALIFIED_NAME.fullmatch(n)
            }

    def qualify_namesakes(self) -> None:
        """Expand the village codes that qualify namesakes: 陈国华（02） becomes
        陈国华（上坂村）.
        """
        known = {c: n for names in self.by_heading.values() for c, n in names.items()}
        for names in (*self.by_heading.values(), self.anywhere):
            for code, name in names.items():
                if (qualified := _QUALIFIED_NAME.fullmatch(name)) and qualified[2] in known:
                    names[code] = f"{qualified[1]}（{known[qualified[2]]}）"

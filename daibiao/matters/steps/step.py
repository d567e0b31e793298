"""The types in which a workflow is declared."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from enum import StrEnum
from typing import Any

from daibiao.lib.refusal import Refused
from daibiao.registers.author import Author


class StepGone(Refused):
    """这一步已经有人登记过了，或者这件事已经进入其他步骤。请看下面现在的情况。"""


class Actor(StrEnum):
    """Who takes a step; the office may record it for them."""

    OFFICE = "人大办"
    PRESIDIUM = "主席团"
    CONGRESS = "人代会"
    DEPUTY = "代表"
    UNIT = "办理单位"
    MEDIATOR = "调解员"


@dataclass(frozen=True, kw_only=True)
class Step:
    """A transition from one of the states `after` to one of `to`.

    `asks` are its required fields, `may` its optional ones, and `says` the values that it sets.
    `beside` lists the labels of its own form, if it writes more than the register's row. With
    `decides`, only an author who acts for the presidium may take it. In the `rare` states its
    button is collapsed.
    """

    verb: str
    name: str
    who: Actor
    after: tuple[StrEnum, ...]
    to: tuple[StrEnum, ...]
    asks: tuple[str, ...] = ()
    may: tuple[str, ...] = ()
    says: Mapping[str, str] = field(default_factory=dict)
    law: str = ""
    beside: tuple[str, ...] = ()
    rare: tuple[StrEnum, ...] = ()
    hint: str = ""
    decides: bool = False

    @property
    def blanks(self) -> tuple[str, ...]:
        return (*self.asks, *self.may)

    @property
    def says_who(self) -> str:
        """A sentence that names the actor and the legal basis."""
        rule = f"（{self.law}）" if self.law else ""
        whose = "决定" if self.decides else "办，人大办登记"
        return f"由{self.who}{whose}{rule}。{self.hint}"

    @property
    def says_done(self) -> str:
        """The confirmation message."""
        return f"已{self.name}。" if self.name.startswith("登记") else f"已登记：{self.name}。"

    def must_be_taken_by(self, by: Author, township: int) -> None:
        """Raises NotAllowed where the author may not take this step."""
        by.must_write(township)
        if self.decides:
            by.must_decide(township)


@dataclass(frozen=True, kw_only=True)
class Workflow:
    """The states and steps of one register; `marks` are the date fields of its timeline."""

    begins: StrEnum
    ends: frozenset[StrEnum]
    state_of: Callable[[Any], StrEnum]
    marks: tuple[str, ...]
    steps: Sequence[Step]

    def next_steps(self, row: Any) -> list[Step]:
        state = self.state_of(row)
        return [step for step in self.steps if state in step.after]

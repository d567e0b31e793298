"""What the card under a place shows."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field

Fields = Mapping[str, str | int | Sequence[str]]


@dataclass(frozen=True)
class CardAction:
    """A press that sends `fields` to the edit called `verb`, or else opens the dialog at `url`.

    `detail` is the address of what the pane shows while it is highlighted. The `url` of one that
    `leaves_page` is another page.
    """

    label: str
    verb: str = ""
    fields: Fields = field(default_factory=dict)
    note: str = ""
    url: str = ""
    detail: str = ""
    is_highlighted: bool = False
    leaves_page: bool = False

    @property
    def pairs(self) -> Iterator[tuple[str, object]]:
        for name, value in self.fields.items():
            values = [value] if isinstance(value, str | int) else value
            yield from ((name, one) for one in values)


@dataclass(frozen=True)
class PlaceCard:
    """`name` tells the place from the others. `minor` are the actions in its foot.

    `entry` sends what is typed as its field `entry_field`, if it has a verb. The box of a card that
    `asks` also takes a question; the card of its answers `asks` if the words were taken for one.
    `detail` is as for an action.
    """

    name: str
    lines: Sequence[str] = ()
    actions: Sequence[CardAction] = ()
    minor: Sequence[CardAction] = ()
    entry: CardAction | None = None
    entry_field: str = "words"
    detail: str = ""
    asks: bool = False

    @property
    def options(self) -> list[tuple[str, CardAction, bool]]:
        """All actions, each with the id of its form and whether it is minor."""
        actions = enumerate([*self.actions, *self.minor])
        return [(f"place-{n}", action, n >= len(self.actions)) for n, action in actions]

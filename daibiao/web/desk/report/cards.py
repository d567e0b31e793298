"""The data of the editor's popup card, shown under a blank, number or finding in the text."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field

Fields = Mapping[str, str | int | Sequence[str]]


@dataclass(frozen=True)
class CardAction:
    """A button on the editor's popup card: it posts `fields` to the edit `verb`, or opens `url`.

    `url` opens as a dialog, or as another page if `leaves_page`. `detail` is the URL of what the
    side pane shows while the button is highlighted.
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
    """The popup card under a blank, value or finding in the editor: messages and buttons.

    `name` identifies the spot in the text. `minor` are the buttons in the card's footer. `entry` is
    a text box that posts as `entry_field`, if it has a verb. With `asks` that box also searches the
    records; on a card of results, `asks` says that the words were treated as a search. `detail` is
    the URL for the side pane.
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
        """All buttons, each as (id of its HTML form, action, whether it is in the footer)."""
        actions = enumerate([*self.actions, *self.minor])
        return [(f"place-{n}", action, n >= len(self.actions)) for n, action in actions]

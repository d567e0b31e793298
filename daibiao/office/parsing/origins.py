"""A line's values, each with its origin. They can be written in no other way."""

from collections.abc import ItemsView, Iterable, Iterator, Mapping, ValuesView
from typing import Any, NamedTuple

from daibiao.core.registers.import_defaults import Basis


class ValueOrigin(NamedTuple):
    """Where a value comes from.

    `words` are the text of which a part was read, or the assumption as a sentence. `evidence`
    quotes another cell that could have said otherwise.
    """

    basis: Basis
    words: str = ""
    evidence: str = ""

    @property
    def is_guess(self) -> bool:
        return self.basis is Basis.PART or self.basis is Basis.ASSUMPTION


WHOLE_CELL = ValueOrigin(Basis.CELL)
FROM_STATE = ValueOrigin(Basis.CELL, "state")  # follows from the state, so it is no evidence for it
FROM_OTHER_CELLS = ValueOrigin(Basis.CELL, "default")  # as the route follows from the unit
FROM_TITLE = ValueOrigin(Basis.TITLE)
FROM_ANSWER = ValueOrigin(Basis.ANSWER)
FROM_UPLOAD = ValueOrigin(Basis.ANSWER, "year")  # the year that was chosen for the import


def part_of(text: str, evidence: str = "") -> ValueOrigin:
    """Return the origin of a value that some words of `text` give, while others are not read."""
    return ValueOrigin(Basis.PART, text, evidence)


def assumed(sentence: str, evidence: str = "") -> ValueOrigin:
    """Return the origin of a value that nothing states; a user reads `sentence`."""
    return ValueOrigin(Basis.ASSUMPTION, sentence, evidence)


class LineValues(Mapping[str, Any]):
    """The values of one line by field. It takes over `values`, which all have `origin`."""

    __slots__ = ("_displaced", "_origins", "_values")

    def __init__(self, values: dict[str, Any], origin: ValueOrigin) -> None:
        self._values = values
        self._origins: dict[str, ValueOrigin] = {}
        self._displaced: dict[str, Any] = {}
        if origin is not WHOLE_CELL:
            self._origins = dict.fromkeys(values, origin)

    def set(self, name: str, value: Any, origin: ValueOrigin) -> None:
        """Give a field its value. With None it is empty, which may be a guess like any other."""
        if origin.is_guess and not self.origin(name).is_guess:
            self._displaced[name] = self._values.get(name)
        if value is None:
            self._values.pop(name, None)
        else:
            self._values[name] = value
        self._origins[name] = origin

    def set_if_empty(self, name: str, value: Any, origin: ValueOrigin) -> None:
        if name not in self._values:
            self.set(name, value, origin)

    def set_all(self, values: Mapping[str, Any], origin: ValueOrigin) -> None:
        for name, value in values.items():
            self.set(name, value, origin)

    def remove(self, name: str) -> None:
        self._values.pop(name, None)
        self._origins.pop(name, None)

    def take_back(self, name: str) -> None:
        """Undo a guess: the field is again what it was before."""
        self.set(name, self._displaced.get(name), FROM_ANSWER)

    def origin(self, name: str) -> ValueOrigin:
        return self._origins.get(name, WHOLE_CELL)

    def guesses(self) -> list[tuple[str, ValueOrigin]]:
        """Return the fields that rest on part of a cell or on an assumption."""
        return [(name, origin) for name, origin in self._origins.items() if origin.is_guess]

    def copy(self) -> LineValues:
        other = LineValues(self._values.copy(), WHOLE_CELL)
        other._origins, other._displaced = self._origins.copy(), self._displaced.copy()
        return other

    def changed(self, values: Mapping[str, Any], origin: ValueOrigin) -> LineValues:
        """Return a copy that has these values too."""
        other = self.copy()
        other.set_all(values, origin)
        return other

    def only(self, names: Iterable[str]) -> LineValues:
        """Return a copy without the other fields."""
        other = self.copy()
        for name in {*self._values, *self._origins}.difference(names):
            other.remove(name)
        return other

    def as_dict(self) -> dict[str, Any]:
        return self._values.copy()

    def __getitem__(self, name: str) -> Any:
        return self._values[name]

    def __iter__(self) -> Iterator[str]:
        return iter(self._values)

    def __len__(self) -> int:
        return len(self._values)

    def __repr__(self) -> str:
        return f"LineValues({self._values!r})"

    # Mapping derives the following from the above, but several times slower.

    def __contains__(self, name: object) -> bool:
        return name in self._values

    def get(self, name: str, default: Any = None, /) -> Any:
        return self._values.get(name, default)

    def items(self) -> ItemsView[str, Any]:
        return self._values.items()

    def values(self) -> ValuesView[Any]:
        return self._values.values()

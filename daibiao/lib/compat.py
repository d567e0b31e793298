"""Keep the keyword and attribute names that earlier releases gave to a dataclass's fields."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import replace
from functools import wraps
from operator import attrgetter
from typing import Any, TypeVar

T = TypeVar("T")


def with_old_names(new_names: Mapping[str, str]) -> Callable[[type[T]], type[T]]:
    """Return a class decorator under which each old name still works as keyword and attribute.

    `new_names` maps an old name to a field or method, or to "outer.inner" for a field that moved
    into the nested dataclass `outer`. Type checkers see only the new names.
    """

    def decorate(cls: Any) -> Any:
        original_init = cls.__init__

        @wraps(original_init)
        def init(self: object, *args: Any, **options: Any) -> None:
            for old in new_names.keys() & options.keys():
                outer, _, inner = new_names[old].partition(".")
                value = options.pop(old)
                if inner:
                    value = replace(options.get(outer, getattr(cls, outer)), **{inner: value})
                options[outer] = value
            original_init(self, *args, **options)

        cls.__init__ = init
        for old, new in new_names.items():
            setattr(cls, old, property(attrgetter(new)))
        return cls

    return decorate

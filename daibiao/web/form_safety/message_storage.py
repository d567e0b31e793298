"""The storage of flash messages, which can tell what the running request added."""

from collections.abc import Iterator
from typing import Any

from django.contrib.messages.storage.base import Message
from django.contrib.messages.storage.fallback import FallbackStorage


class MessageStorage(FallbackStorage):
    """`unshown` holds the level and text of each message added since the last were shown.

    Django lists messages only by using them up, and mixes in those of earlier requests.
    """

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.unshown: list[tuple[int, str]] = []

    def add(self, level: int, message: Any, extra_tags: Any = "") -> None:
        super().add(level, message, extra_tags)
        if message and level >= self.level:
            self.unshown.append((level, str(message)))

    def __iter__(self) -> Iterator[Message]:
        self.unshown = []
        return super().__iter__()

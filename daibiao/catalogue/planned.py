"""Match an item of the annual plan to registers by their `planned` keywords."""

from __future__ import annotations

from daibiao.catalogue import REGISTERS
from daibiao.registers.register import Register, Stage

# The general activity register comes last, so that a training matches its own register first.
PLANNED: tuple[Register, ...] = tuple(
    sorted(
        (book for book in REGISTERS if book.planned),
        key=lambda book: (book.stage is Stage.ALL_HAPPENINGS, book.stage),
    )
)


def match_register(content: str) -> str:
    """Return the slug of the first register with a keyword in `content`, or ""."""
    return next((b.slug for b in PLANNED if any(word in content for word in b.planned)), "")


def candidate_registers(content: str) -> tuple[Register, ...]:
    """Return the matching register, or all that can be planned if none matches."""
    slug = match_register(content)
    return tuple(register for register in PLANNED if not slug or register.slug == slug)

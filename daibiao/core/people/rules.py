"""Pure rules for account management, passwords, lockout and entry codes."""

import string
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import timedelta

SYSTEM = "system"
COUNTY = "county"
CLERK = "clerk"
PRESIDIUM = "presidium"
DEPUTY = "deputy"
UNIT = "unit"
TOWN_ROLES = frozenset({CLERK, PRESIDIUM, DEPUTY, UNIT})

# The roles that each manager may grant and revoke, within their own town or county.
GRANTABLE_ROLES: Mapping[str, frozenset[str]] = {
    # the system administrator: every role, everywhere
    SYSTEM: frozenset({SYSTEM, COUNTY}) | TOWN_ROLES,
    # the county admits its own staff, and that of its towns' congresses
    COUNTY: frozenset({COUNTY, CLERK, PRESIDIUM}),
    # the clerk knows who is a deputy, on the presidium, in a handling unit of the own town
    CLERK: TOWN_ROLES,
}

# The roles that an account may hold and still be unlocked, reset or closed by each manager. The
# county can help a clerk who is also a deputy, whoever granted that role.
MANAGEABLE_ROLES: Mapping[str, frozenset[str]] = {**GRANTABLE_ROLES, COUNTY: TOWN_ROLES | {COUNTY}}

# GB/T 22239-2019 7.1.4.1 a): complex, changed regularly; b) repeated failures are handled, a login
# that is not used ends
MIN_PASSWORD_LENGTH = 10
MIN_CHARACTER_CLASSES = 3
PASSWORD_HISTORY_SIZE = 5
MAX_FAILURES = 5
LOCKOUT_DURATION = timedelta(minutes=15)
# one account, guessed from ever new addresses: after so many a day only one try a minute
GUESSES = 30
GUESSED_WITHIN = timedelta(days=1)
BETWEEN_GUESSES = timedelta(minutes=1)
RECOVERY_CODES = 10
# An entry code is typed on a phone's keypad, and allows one login until the third day after.
CODE_DIGITS = 12
CODE_DAYS = 3
# a hall full of deputies shares one address, and may mistype
WRONG_CODES = 30
CHARACTER_CLASSES = (string.ascii_lowercase, string.ascii_uppercase, string.digits)
# no 0 O 1 l I: a first password is read from paper
READABLE = ("abcdefghjkmnpqrstuvwxyz", "ABCDEFGHJKLMNPQRSTUVWXYZ", "23456789")


@dataclass(frozen=True, kw_only=True)
class PlainIdentity:
    """An identity's role and place, as plain values."""

    role: str
    county: int | None = None
    township: int | None = None


def may_manage(
    manager: PlainIdentity,
    other: PlainIdentity,
    counties: Mapping[int, int | None],
    table: Mapping[str, frozenset[str]] = GRANTABLE_ROLES,
) -> bool:
    """Return whether `table` lets the keeper manage `other`, within their own town or county.

    `counties` maps each town to its county.
    """
    if other.role not in table.get(manager.role, frozenset()):
        return False
    if manager.role == SYSTEM:
        return True
    if manager.role == COUNTY:
        county = other.county if other.township is None else counties.get(other.township)
        return manager.county is not None and county == manager.county
    return manager.township is not None and other.township == manager.township


def count_character_classes(password: str) -> int:
    """Count the character classes used: lower case, upper case, digits, others."""
    count = sum(any(char in kind for char in password) for kind in CHARACTER_CLASSES)
    known = "".join(CHARACTER_CLASSES)
    return count + any(char not in known for char in password)

"""Password hashing, validators and generation. The settings refer to these classes by name."""

from __future__ import annotations

import secrets

from django.contrib.auth.hashers import Argon2PasswordHasher, check_password
from django.contrib.auth.models import AbstractBaseUser
from django.contrib.auth.password_validation import MinimumLengthValidator
from django.core.exceptions import ValidationError

from daibiao.people.kinds.users import User
from daibiao.people.rules import CLASSES, NOT_AGAIN, READABLE, classes

FEW_KINDS = f"密码要有大写字母、小写字母、数字、符号中的至少{CLASSES}种。"
USED_BEFORE = f"这个密码用过。换一个和最近{NOT_AGAIN}次都不同的。"


class Argon2(Argon2PasswordHasher):
    """46 MB and two rounds: more than OWASP asks for, and half the time of Django's own numbers.

    A digest says with which numbers it was made; an older one is made anew at the next login.
    """

    time_cost = 2
    memory_cost = 47_104
    parallelism = 1


class LongEnough(MinimumLengthValidator):
    """Django's own check, whose words are English in some of its versions."""

    def get_error_message(self) -> str:
        return f"密码太短，至少要有{self.min_length}个字符。"

    def get_help_text(self) -> str:
        return self.get_error_message()


class KindsOfSigns:
    """Require three of the four character classes (GB/T 22239-2019 7.1.4.1 a)."""

    def validate(self, password: str, user: AbstractBaseUser | None = None) -> None:
        del user
        if classes(password) < CLASSES:
            raise ValidationError(FEW_KINDS, code="few_kinds")

    def get_help_text(self) -> str:
        return FEW_KINDS


class NotAgain:
    """Refuse the current password and the last few."""

    def validate(self, password: str, user: AbstractBaseUser | None = None) -> None:
        if not isinstance(user, User) or user.pk is None:
            return
        before = user.old_passwords.values_list("digest", flat=True)[:NOT_AGAIN]
        if any(check_password(password, digest) for digest in (user.password, *before) if digest):
            raise ValidationError(USED_BEFORE, code="used_before")

    def get_help_text(self) -> str:
        return USED_BEFORE


def first_password() -> str:
    """Return a random password that is easy to copy from paper: Km7-qRt4-x2Wp; 62 bits."""
    lower, upper, digits = READABLE
    alphabet = lower + upper + digits
    while True:
        chars = [secrets.choice(alphabet) for _ in range(12)]
        password = "-".join("".join(chars[start : start + 4]) for start in (0, 4, 8))
        if all(any(char in kind for char in chars) for kind in READABLE):
            return password

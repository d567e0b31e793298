"""Which fields may hold a user's text. Every text and JSON field does, unless it is listed here."""

from functools import cache
from typing import Any

from django.db.models import CharField, Field, JSONField, Model, SlugField, TextField

from daibiao.core.registers.sealed import SEALED
from daibiao.lib.personal_numbers import MIN_LONG_DIGITS

# The audit log masks its entries before it chains them. The others belong to libraries.
SKIPPED_APPS = frozenset(
    {
        "audit",
        "registers",
        "auth",
        "axes",
        "contenttypes",
        "django_tasks_database",
        "otp_static",
        "otp_totp",
        "sessions",
    }
)
# Values that other systems or lookups need unchanged. So do all unique fields.
# A channel's address and secret are encrypted now, but earlier migrations see them as plain.
IDENTIFIERS = frozenset(
    {
        "api.Received.reference",
        "jottings.Jotting.key",
        "model_service.ModelService.extra",
        "model_service.ModelService.model",
        "model_service.ModelService.url",
        "notices.Channel.address",
        "notices.Channel.receivers",
        "notices.Channel.secret",
        "notices.Channel.sender",
        "notices.Delivery.receiver",
        "notices.Notice.key",
        "notices.Notice.link",
        "people.ErasedName.name",
        "people.Login.session",
        "people.OldPassword.digest",
        "people.User.password",
        "places.MaskAnswer.word",
        "places.NameRuling.name",
    }
)


@cache
def text_fields(table: type[Model]) -> tuple[Field[Any, Any], ...]:
    """Return the fields in which numbers are masked. `table` may be a historical model."""
    if table._meta.app_label in SKIPPED_APPS:
        return ()
    return tuple(
        field
        for field in table._meta.concrete_fields
        if _can_hold_a_number(field) and f"{table._meta.label}.{field.name}" not in IDENTIFIERS
    )


def _can_hold_a_number(field: Field[Any, Any]) -> bool:
    return (
        isinstance(field, CharField | TextField | JSONField)
        and not isinstance(field, (*SEALED, SlugField))
        and not (field.choices or field.unique)
        and (field.max_length or MIN_LONG_DIGITS) >= MIN_LONG_DIGITS
    )

"""Form fields for buttons and repeated inputs, and the two ways to answer an invalid form."""

from collections.abc import Mapping
from http import HTTPStatus
from typing import Any

from django import forms
from django.core.exceptions import BadRequest
from django.http import HttpRequest, QueryDict
from django.utils.safestring import SafeString

from daibiao.lib.refusal import Refused

MALFORMED = "收到的内容不完整或有误，没有改动。请刷新页面后再试。"


class InvalidInput(Refused, BadRequest):
    """A form without a page of its own is invalid. If no view catches it, the answer is 400."""


class _PresenceInput(forms.HiddenInput):
    def value_from_datadict(self, data: Mapping[str, Any], files: object, name: str) -> bool:
        return name in data

    def render(self, *_args: Any, **_kwargs: Any) -> SafeString:
        return SafeString()  # the template draws the button itself


class PresenceField(forms.BooleanField):
    """True if the name was sent with any value, as that of a pressed button is."""

    widget = _PresenceInput

    def __init__(self) -> None:
        super().__init__(required=False)


class ListField(forms.Field):
    """Inputs that share one name, each cleaned by the field `item`."""

    widget = forms.MultipleHiddenInput

    def __init__(self, item: forms.Field, **options: Any) -> None:
        super().__init__(**options)
        self.item = item

    def to_python(self, value: Any) -> list[Any]:
        return [self.item.clean(one) for one in value or ()]


def posted_data(request: HttpRequest) -> QueryDict | None:
    """Return the data to bind a form to. Unlike `request.POST or None`, an empty POST binds."""
    return request.POST if request.method == "POST" else None


def replace_posted(request: HttpRequest, name: str, value: str) -> None:
    """Give a posted field another value, for all forms that are bound from now on."""
    posted = request.POST.copy()
    posted[name] = value
    request.POST = posted  # type: ignore[assignment]  # the stubs want an immutable one


def cleaned_or_refused(form: forms.BaseForm) -> dict[str, Any]:
    """Return the cleaned data of a form that has no page to go back to. Raises InvalidInput."""
    if not form.is_valid():
        raise InvalidInput(describe_errors(form))
    return form.cleaned_data


def describe_errors(form: forms.BaseForm) -> str:
    """Return the errors as one message. Django's own words mean nothing for a hidden field."""
    texts = [str(error) for error in form.non_field_errors()]
    for field in form:
        for error in field.errors:
            is_worded = not field.is_hidden or field.field.label
            texts.append(f"{field.label}：{error}" if is_worded else MALFORMED)
    return "".join(dict.fromkeys(texts))


def status_of(*shown: forms.BaseForm | None) -> HTTPStatus:
    """Return the status of a page that shows these forms: 422 if one is refused."""
    has_errors = any(
        form.errors or (form.is_bound and not form.is_valid()) for form in shown if form is not None
    )
    return HTTPStatus.UNPROCESSABLE_ENTITY if has_errors else HTTPStatus.OK

"""Map suggestion steps to their forms, and run a form for any interface."""

from __future__ import annotations

from collections.abc import Mapping

from django.core.exceptions import NON_FIELD_ERRORS, ValidationError
from django.http import HttpRequest

from daibiao.registers.author import Author
from daibiao.web.handling import forms, rating, units
from daibiao.web.handling.forms import StepContext, StepForm
from daibiao.web.handling.opinions import OpinionForm
from daibiao.web.kept import posted_or_saved

FORMS: Mapping[str, type[StepForm]] = {
    "cosign": forms.CosignForm,
    "submit": forms.SubmitForm,
    "hand-over": forms.HandOverForm,
    "reassign": forms.ReassignForm,
    "extend": forms.ExtendForm,
    "refuse": forms.RefuseForm,
    "accept": units.AcceptForm,
    "ask-return": units.ReturnForm,
    "ask-longer": units.ExtensionRequestForm,
    "consult": units.ConsultForm,
    "assist": units.AssistForm,
    "reply": units.ReplyForm,
    "rate": rating.RateForm,
    "again": rating.ReworkForm,
}


def build_step_form(request: HttpRequest, verb: str, here: StepContext) -> StepForm:
    return FORMS[verb](posted_or_saved(request), here=here)


def try_step(request: HttpRequest, form: StepForm | OpinionForm, by: Author) -> bool:
    """Run a posted step; return False if it is not posted or has errors, left on the form.

    Raises StepGone, NotAllowed.
    """
    if request.method != "POST" or not form.is_valid():
        return False
    try:
        form.act(by)
    except ValidationError as error:
        problems = error.error_dict if hasattr(error, "error_dict") else {NON_FIELD_ERRORS: [error]}
        for name, errors in problems.items():
            field = name if name in form.fields else None
            for problem in errors:
                form.add_error(field, problem.messages)
        return False
    return True

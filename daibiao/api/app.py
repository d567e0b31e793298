"""The `/api/v1` application: its routers and error responses."""

from http import HTTPStatus

from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from ninja import NinjaAPI
from ninja.errors import AuthenticationError, HttpError
from ninja.errors import ValidationError as WrongShape

from daibiao.api.access import Bearer, NotInScope
from daibiao.api.resources import archive, events, figures, opinions, registers
from daibiao.core.registers.author import NotAllowed
from daibiao.core.registers.rules import ConfirmationNeeded

api = NinjaAPI(
    title="代表之家",
    version="1",
    description="读台账、指标和依据，登记群众意见和活动，下载存档。凭人大办公室发放的令牌（Bearer）。",
    urls_namespace="api-1",
    docs_url=None,  # its page loads scripts from elsewhere
    auth=Bearer(),
)
for resource in (registers, figures, opinions, events, archive):
    api.add_router("", resource.router)


def error_response(
    request: HttpRequest, status: int, error: str, fields: object = None
) -> HttpResponse:
    return api.create_response(request, {"error": error, "fields": fields or {}}, status=status)


@api.exception_handler(AuthenticationError)
def handle_unauthenticated(request: HttpRequest, error: AuthenticationError) -> HttpResponse:
    del error
    message = (
        "没有带令牌，或者令牌不对、已过期、已收回、发放人已无权限。"
        "请带上 Authorization: Bearer 令牌。"
    )
    answer = error_response(request, HTTPStatus.UNAUTHORIZED, message)
    answer["WWW-Authenticate"] = "Bearer"
    return answer


@api.exception_handler(NotInScope)
@api.exception_handler(NotAllowed)
def handle_forbidden(request: HttpRequest, error: Exception) -> HttpResponse:
    return error_response(request, HTTPStatus.FORBIDDEN, str(error))


@api.exception_handler(HttpError)
def handle_refused(request: HttpRequest, error: HttpError) -> HttpResponse:
    return error_response(request, error.status_code, str(error))


@api.exception_handler(WrongShape)
def handle_schema_error(request: HttpRequest, error: WrongShape) -> HttpResponse:
    fields: dict[str, list[str]] = {}
    for problem in error.errors:
        fields.setdefault(str(problem["loc"][-1]), []).append(str(problem["msg"]))
    return error_response(
        request, HTTPStatus.UNPROCESSABLE_ENTITY, f"这些内容不对：{'、'.join(fields)}。", fields
    )


@api.exception_handler(ConfirmationNeeded)
def handle_unconfirmed(request: HttpRequest, error: ConfirmationNeeded) -> HttpResponse:
    """409 with the questions: nothing is written until their marks come back in `confirmed`."""
    body = {
        "error": "；".join(error.messages),
        "fields": error.message_dict,
        "questions": [
            {"code": question.code, "message": question.message, "mark": question.mark}
            for question in error.questions
        ],
    }
    return api.create_response(request, body, status=HTTPStatus.CONFLICT)


@api.exception_handler(ValidationError)
def handle_validation_error(request: HttpRequest, error: ValidationError) -> HttpResponse:
    """The values are well formed but do not fit what is registered; the answer names the fields."""
    fields = error.message_dict if hasattr(error, "error_dict") else {}
    return error_response(request, HTTPStatus.CONFLICT, "；".join(error.messages), fields)

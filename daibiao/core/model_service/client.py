"""Ask a service and wait for its whole reply, within limits of time and size."""

import logging
import re
import time
from collections.abc import Callable
from typing import TYPE_CHECKING

from daibiao.core.model_service.failures import Failure, ModelFailed
from daibiao.core.model_service.models import ModelService
from daibiao.lib.chat_replies import clean_reply

if TYPE_CHECKING:
    from daibiao.core.model_service.transport import Exchange

__all__ = ["MAX_PROMPT_CHARS", "MAX_REPLY_CHARS", "ModelFailed", "ask", "check_sendable"]

MAX_PROMPT_CHARS = 100_000
MAX_REPLY_CHARS = 60_000
MAX_DETAIL_CHARS = 300
PROGRESS_SECONDS = 0.5
CLOSING_SECONDS = 1
# 千帆 calls a whole reply "normal", and 星火 gives no reason at all.
_WHOLE = frozenset({"stop", "normal", "eos", "eos_token", "end_turn", "stop_sequence"})
# Without a reason, only the count of tokens shows that a reply met the limit.
SPARK_DEFAULT_MAX_TOKENS = 4096
_BY_FINISH_REASON = {
    "length": Failure.CUT_OFF,
    "max_tokens": Failure.CUT_OFF,
    "model_context_window_exceeded": Failure.CUT_OFF,
    "insufficient_system_resource": Failure.BUSY,
    "tool_calls": Failure.UNREADABLE,
    "function_call": Failure.UNREADABLE,
    "content_filter": Failure.MODERATED,
    "sensitive": Failure.MODERATED,
}
# PostgreSQL stores no NUL, and no database half a surrogate pair.
_UNSTORABLE = re.compile(r"[\x00\ud800-\udfff]")
log = logging.getLogger(__name__)


def check_sendable(service: ModelService, prompt: str) -> None:
    """Raise ModelFailed if the request would fail before anything is sent."""
    if service.is_key_closed:
        raise ModelFailed(Failure.KEY_CLOSED)
    if service.is_exposed:
        raise ModelFailed(Failure.EXPOSED)
    if len(prompt) > MAX_PROMPT_CHARS:
        raise ModelFailed(Failure.PROMPT_TOO_LONG)


def ask(
    service: ModelService,
    prompt: str,
    *,
    on_text: Callable[[str], object] | None = None,
    is_cancelled: Callable[[], bool] | None = None,
) -> str:
    """Return the whole reply as the model wrote it; `clean_reply` takes the text out of it.

    Twice a second, in the calling thread, `is_cancelled` is asked and `on_text` gets the reply so
    far if it has grown. Raises ModelFailed.
    """
    from daibiao.core.model_service.transport import Exchange  # noqa: PLC0415 - slow to load

    check_sendable(service, prompt)
    if is_cancelled and is_cancelled():
        raise ModelFailed(Failure.CANCELLED)
    exchange = Exchange(service, prompt)
    exchange.start()
    try:
        text = _wait(exchange, service.timeout_seconds, on_text, is_cancelled)
        _check_ending(exchange, text, service)
    except ModelFailed as error:
        if service.secret:  # some services repeat a key that they refuse
            error.detail = error.detail.replace(service.secret, "***")
        error.detail = " ".join(_UNSTORABLE.sub("", error.detail).split())[:MAX_DETAIL_CHARS]
        if error.failure is not Failure.CANCELLED:
            log.warning("no reply from the model: %s %s", error.failure.name, error.detail)
        raise
    finally:
        exchange.stop.set()
        exchange.join(CLOSING_SECONDS)
    return text


def _wait(
    exchange: Exchange,
    seconds: float,
    on_text: Callable[[str], object] | None,
    is_cancelled: Callable[[], bool] | None,
) -> str:
    deadline, text = time.monotonic() + seconds, ""
    while True:
        exchange.join(min(PROGRESS_SECONDS, max(0, deadline - time.monotonic())))
        has_ended = not exchange.is_alive()
        before, text = text, _UNSTORABLE.sub("", "".join(exchange.parts))
        if len(text) > MAX_REPLY_CHARS:
            raise ModelFailed(Failure.TOO_LONG)
        if on_text and text != before:
            on_text(text)
        if is_cancelled and is_cancelled():
            raise ModelFailed(Failure.CANCELLED)
        if has_ended:
            return text
        if time.monotonic() >= deadline:
            raise ModelFailed(Failure.TOO_SLOW)


def _check_ending(exchange: Exchange, text: str, service: ModelService) -> None:
    if exchange.error:
        raise exchange.error
    reasons = exchange.finish_reasons
    for reason in reasons:  # a part that was filtered is not made whole by a later "stop"
        if reason not in _WHOLE:
            failure = _BY_FINISH_REASON.get(reason, Failure.BROKEN_OFF)
            raise ModelFailed(failure, f"finish_reason {reason}")
    # 星火 ends a whole reply with its count of tokens; a proxy's end mark alone proves nothing.
    if not (reasons or (exchange.is_closed_in_order and exchange.written_tokens)):
        raise ModelFailed(Failure.BROKEN_OFF, "finish_reason missing")
    limit = service.extra.get("max_tokens") or SPARK_DEFAULT_MAX_TOKENS
    if not reasons and exchange.written_tokens == limit:
        raise ModelFailed(Failure.CUT_OFF, f"completion_tokens {limit}")
    if not clean_reply(text):
        raise ModelFailed(Failure.EMPTY)

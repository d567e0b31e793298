"""Have a paragraph reworded by an OpenAI-compatible service that the operator has set.

Facts, numbers and known names leave the office only as placeholders.
"""

from __future__ import annotations

import json
import re
import time
from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass
from http import HTTPStatus

import requests

from daibiao.configuration import PolishService
from daibiao.lib.refusal import Refused
from daibiao.reports.drafts.draft import Paragraph

TIMEOUT_SECONDS = 45
MAX_ANSWER_BYTES = 200_000
INSTRUCTION = (
    "请把下面这段乡镇人大的公文改得通顺、朴实。{{1}}这样的占位符必须原样保留，每个只出现一次。"
    "不要增加事实、数字和成效。只输出改好的这一段。"
)
_PLACEHOLDER = re.compile(r"\{\{(\d+)\}\}")
_NUMBER = re.compile(
    r"\d+|百分之|[二两三四五六七八九十百千万][余多]?[个件次名条项人户起场元成倍月]"
)
UNREADABLE = "润色服务的答复不完整，正文没有改动。请再试一次。"


class PolishFailed(Refused):
    """No usable answer came; the text is unchanged."""


@dataclass(frozen=True)
class Masked:
    """The text that is sent, and what its placeholders {{1}}, {{2}} … stand for."""

    text: str
    hidden: tuple[str, ...]

    def restored(self, answer: str) -> str:
        """Return the answer with the hidden words. Raises PolishFailed if facts went or came."""
        if sorted(_PLACEHOLDER.findall(answer)) != sorted(_PLACEHOLDER.findall(self.text)):
            raise PolishFailed("润色稿丢掉或重复了数字、名称，没有采用。请再试一次。")
        if _numbers(answer) - _numbers(self.text):
            raise PolishFailed("润色稿添加了原文没有的数字，没有采用。请再试一次。")
        return _PLACEHOLDER.sub(lambda match: self.hidden[int(match[1]) - 1], answer)


def _numbers(text: str) -> Counter[str]:
    return Counter(_NUMBER.findall(_PLACEHOLDER.sub(" ", text)))


def mask(paragraph: Paragraph, names: Iterable[str]) -> Masked:
    present = sorted(
        {n for n in names if len(n) > 1 and n in paragraph.text}, key=len, reverse=True
    )
    private = re.compile("|".join([*map(re.escape, present), r"\d+(?:\.\d+)?"]))
    hidden: list[str] = []

    def hide(words: str) -> str:
        hidden.append(words)
        return f"{{{{{len(hidden)}}}}}"

    text = "".join(
        private.sub(lambda match: hide(match[0]), piece)
        if isinstance(piece, str)
        else hide(piece.text)
        for piece in paragraph.pieces
        if isinstance(piece, str) or piece.text
    )
    return Masked(text, tuple(hidden))


def polish(masked: Masked, service: PolishService) -> str:
    """Return the reworded paragraph as plain text. Raises PolishFailed."""
    try:
        choice = json.loads(_post(masked.text, service))["choices"][0]
        answer = "".join(line.strip() for line in choice["message"]["content"].splitlines())
        is_whole = choice["finish_reason"] == "stop"
    except (requests.Timeout, requests.ConnectionError) as error:
        raise PolishFailed("润色服务连不上或者没有按时答复，正文没有改动。请稍后再试。") from error
    except (requests.RequestException, ValueError, LookupError, TypeError, AttributeError) as error:
        raise PolishFailed(UNREADABLE) from error
    if not is_whole or not answer:
        raise PolishFailed(UNREADABLE)
    return masked.restored(answer)


def _post(text: str, service: PolishService) -> bytes:
    messages = [{"role": "system", "content": INSTRUCTION}, {"role": "user", "content": text}]
    deadline, body = time.monotonic() + TIMEOUT_SECONDS, b""
    with requests.post(
        f"{service.url}/chat/completions",
        json={"model": service.model, "messages": messages},
        headers={"Authorization": f"Bearer {service.key}"} if service.key else {},
        timeout=TIMEOUT_SECONDS,
        allow_redirects=False,
        stream=True,
    ) as response:
        if response.status_code == HTTPStatus.TOO_MANY_REQUESTS:
            raise PolishFailed("润色服务繁忙或者额度已用完，正文没有改动。请稍后再试。")
        if response.status_code != HTTPStatus.OK:
            raise PolishFailed(f"润色服务拒绝了请求（{response.status_code}），请管理员检查设置。")
        for chunk in response.iter_content(1024):
            body += chunk
            if len(body) > MAX_ANSWER_BYTES or time.monotonic() > deadline:
                raise PolishFailed(UNREADABLE)
    return body

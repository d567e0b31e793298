"""The ways in which a request fails, each with what to do about it."""

import re
from enum import Enum
from http import HTTPStatus

from daibiao.lib.refusal import Refused


class Failure(Enum):
    NOT_SET = "管理员没有开通大模型服务。可以把文字复制给本单位允许使用的大模型，再把答复粘贴回来。"
    SENDER_HAS_LEFT = "发送的账号已没有这项权限，没有发出。"
    EXPOSED = "http:// 地址只能是本机或内网的 IP，否则密钥和文字会明文外传。请改用 https://。"
    KEY_CLOSED = "大模型服务的密钥在这台电脑上打不开。请管理员录入恢复码，或者重新填写密钥。"
    PROMPT_TOO_LONG = "要发送的文字太长，大模型不能处理。请少选一些内容再试。"
    UNREACHABLE = "连不上大模型服务。请稍后再试；仍然连不上的，请管理员检查地址和网络。"
    REDIRECTED = "大模型服务要求转到别的地址，没有转发。请管理员填写最终的地址。"
    KEY_REFUSED = "大模型服务不接受这个密钥。请管理员检查密钥和它的权限。"
    NOT_FOUND = "大模型服务没有这个地址或模型。请管理员检查服务地址和模型名称。"
    REFUSED = "大模型服务拒绝了请求。请少选一些内容再试；仍被拒绝的，请管理员检查设置。"
    MODERATED = "大模型服务的内容审核没有通过，与设置无关。请去掉可能敏感的内容再试，或者自己修改。"
    DECLINED = "大模型拒绝回答。请去掉可能敏感的内容再试，或者自己修改。"
    NO_BALANCE = "大模型服务的余额或额度已用完。请管理员充值。"
    OVER_QUOTA = "超过了大模型服务的限额。请过一分钟再试；仍然这样的，请管理员查看额度或充值。"
    SHORT_CONTEXT = "大模型读不完一整份依据清单。请把服务的上下文长度调到32K以上，或者换一个模型。"
    PROXY = "经代理服务器连不上大模型服务。请管理员检查这台电脑的代理设置，只能用 HTTP 代理。"
    BUSY = "大模型服务繁忙。请稍后再试。"
    TOO_SLOW = "大模型没有按时答复完。请稍后再试，或者请管理员延长等待时间。"
    CUT_OFF = "大模型写到长度上限就停了，答复不完整。请选短一些的篇幅，或者请管理员调高输出上限。"
    BROKEN_OFF = "大模型的答复中途断了，不完整。请再试一次。"
    UNREADABLE = "收到的不是大模型的答复。请再试一次；仍然这样的，请管理员检查服务地址。"
    TOO_LONG = "大模型的答复太长，已停止接收。请再试一次。"
    EMPTY = "大模型的答复是空的。请再试一次。"
    CANCELLED = "已取消，答复没有采用。需要时可以重新发送。"
    ABANDONED = "后台程序中途停了，没有收到完整的答复。请再试一次。"
    BUG = "程序出错，没有收到答复。请再试一次；仍然出错的，请告诉维护人员。"


class ModelFailed(Refused):
    """No usable reply came. `detail` is the service's own error, for the administrator."""

    def __init__(self, failure: Failure, detail: str = "") -> None:
        super().__init__(failure.value)
        self.failure, self.detail = failure, detail

    @property
    def with_detail(self) -> str:
        return f"{self}（{self.detail}）" if self.detail else str(self)


# The error codes of OpenAI, Azure, DashScope and 千帆, in lower case and letters only.
# DeepSeek gives its moderation no code of its own, only this message.
_BY_CODE = {
    "insufficientquota": Failure.OVER_QUOTA,  # DashScope also means its limit per minute
    "arrearage": Failure.NO_BALANCE,
    "allocationquotafreetieronly": Failure.NO_BALANCE,
    "accountoverdue": Failure.NO_BALANCE,
    "datainspectionfailed": Failure.MODERATED,
    "contentfilter": Failure.MODERATED,
    "contentexistsrisk": Failure.MODERATED,
    "contextlengthexceeded": Failure.PROMPT_TOO_LONG,
}
# The numbers of 智谱 (four digits) and 星火 (five). Their status misleads: 智谱 answers an empty
# account with 429, and 星火 reports errors inside a stream with 200.
_BY_NUMBER = {
    "1113": Failure.NO_BALANCE,
    "1301": Failure.MODERATED,
    "10007": Failure.BUSY,
    "10013": Failure.MODERATED,
    "10014": Failure.MODERATED,
    "10019": Failure.MODERATED,
    "10907": Failure.PROMPT_TOO_LONG,
    "11200": Failure.KEY_REFUSED,
    "11201": Failure.OVER_QUOTA,
    "11202": Failure.BUSY,
    "11203": Failure.BUSY,
}
# vLLM, DeepSeek and DashScope refuse a long prompt with a general code and name the cause in words.
_TOO_LONG = re.compile("context (?:length|size|window)|input length", re.IGNORECASE)
_BY_STATUS: dict[int, Failure] = {
    HTTPStatus.UNAUTHORIZED: Failure.KEY_REFUSED,
    HTTPStatus.PAYMENT_REQUIRED: Failure.NO_BALANCE,
    HTTPStatus.FORBIDDEN: Failure.KEY_REFUSED,
    HTTPStatus.NOT_FOUND: Failure.NOT_FOUND,
    HTTPStatus.REQUEST_ENTITY_TOO_LARGE: Failure.PROMPT_TOO_LONG,
    HTTPStatus.TOO_MANY_REQUESTS: Failure.BUSY,
}


def failure_of_error(status: int, body: object) -> ModelFailed:
    """Return the failure for a service's error object. Any other body is not repeated."""
    error = body if isinstance(body, dict) else {}
    parts = [str(error[name]) for name in ("code", "type", "message", "detail") if error.get(name)]
    detail = " ".join([str(status), *parts])
    if failure := _BY_NUMBER.get(str(error.get("code"))):
        return ModelFailed(failure, detail)
    for part in parts:
        if failure := _BY_CODE.get("".join(filter(str.isalpha, part)).lower()):
            return ModelFailed(failure, detail)
    if status == HTTPStatus.BAD_REQUEST and _TOO_LONG.search(detail):
        return ModelFailed(Failure.PROMPT_TOO_LONG, detail)
    if status >= HTTPStatus.INTERNAL_SERVER_ERROR:
        return ModelFailed(Failure.BUSY, detail)
    if HTTPStatus.MULTIPLE_CHOICES <= status < HTTPStatus.BAD_REQUEST:
        return ModelFailed(Failure.REDIRECTED, detail)
    return ModelFailed(_BY_STATUS.get(status, Failure.REFUSED), detail)

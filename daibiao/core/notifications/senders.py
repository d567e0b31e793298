"""Send messages by HTTP or SMTP and interpret the replies; no other module here does.

Failures raise NotSent with a message for the clerk. Chat robots answer 200 even when they refuse,
so the code in their reply decides.

Raw responses are never shown, or whoever sets up a channel could read any server's reply.
"""

import base64
import hashlib
import hmac
import json
import logging
import re
import time
from collections.abc import Callable
from contextlib import suppress
from smtplib import SMTPException, SMTPRecipientsRefused, SMTPResponseException
from typing import Any
from urllib.parse import parse_qsl, quote, urlencode, urlsplit, urlunsplit

import requests
from django.core.mail import EmailMessage
from django.core.mail.backends.smtp import EmailBackend

from daibiao.core.notifications.addresses import is_internal_address
from daibiao.core.notifications.models.channels import CLOSED, INSIDE, Call, Channel, Means
from daibiao.lib.refusal import Refused

UNKNOWN_CODE_MESSAGE = "对方的代码是 {code}，请按代码查服务商的说明"
ROBOT_ERRORS = {
    93000: "机器人的网址不对，或者机器人已被移出群，请重新复制网址",
    45009: "发得太频繁，对方暂时不收",
    40008: "对方不认识这种消息",
    300001: "机器人的网址不对，请重新复制",
    300005: "机器人的网址不对，请重新复制",
    660026: "发得太频繁，对方暂时不收",
    90030: "这个月的消息额度已用完，请下月再发或者购买额度",
    310000: "机器人的安全设置不符：关键词、加签密钥或 IP 有一样不对",
    130101: "发得太频繁，对方暂时不收",
    410100: "发得太频繁，对方暂时不收",
    430101: "内容里有对方不允许的链接",
    430102: "内容里有对方不允许的文字",
    19001: "机器人的网址不对，请重新复制",
    19021: "加签密钥不对，或者这台服务器的时间不准",
    19022: "这台服务器的 IP 不在机器人的白名单里",
    19024: "内容里没有机器人要求的关键词",
    11232: "发得太频繁，对方暂时不收",
}
MAIL_ERRORS = {
    421: "邮件服务器正忙",
    450: "收件邮箱暂时不能收信",
    451: "邮件服务器暂时不能处理",
    452: "收件邮箱满了",
    530: "邮件服务器要求先登录，请填授权码",
    535: "账号或授权码不对",
    550: "收件邮箱不存在，或者对方拒收",
    552: "收件邮箱满了",
    553: "发件邮箱和登录的账号不一致",
    554: "被当作垃圾邮件拒收",
}

# name=value, "name": "value" and <name>value
FIELD = re.compile(r"""([^\W\d][\w.-]*)["']?\s*[=:>]\s*["']?([^"'<>{}\[\],&;\s]+)""")
SEPARATOR = r"[\s,;:|，；：。！!]"
STATUS_FIELDS = ("code", "errcode", "status", "returnstatus", "result", "success")
MAX_REPLY_LENGTH = 2000

TIMEOUT_SECONDS = 10
SSL_PORT = 465
STARTTLS_PORT = 587
SMTP_PORT = 25
MAX_LOGGED_REPLY_LENGTH = 200
# After these the service may still have accepted the message.
UNCERTAIN_STATUSES = frozenset({500, 502, 504})
UNCERTAIN_MESSAGE = "对方没有回答，可能已经收到；问一下接收人，没有收到再按“再发一次”"
log = logging.getLogger(__name__)


def describe_code(codes: dict[int, str], code: object) -> str:
    """Return the message for a documented error code of a chat robot or mail server."""
    known = codes.get(code) if isinstance(code, int) else None
    return known or UNKNOWN_CODE_MESSAGE.format(code=code if isinstance(code, int) else "不明")


# Replies of SMS gateways.


def is_accepted(reply: str, mark: str) -> bool:
    """Whether `reply` carries `mark`: a named field (`code=0`) or a whole value (`OK`).

    A bare number must lead the reply or be its status field, because refusals contain zeros too.
    A bare word may be any whole value.
    """
    reply, mark = reply.lstrip("\ufeff").strip(), mark.strip()
    fields, reply = _fields_of(reply), reply[:MAX_REPLY_LENGTH]
    if wanted := FIELD.findall(mark):
        return all(fields.get(name.lower()) == value for name, value in wanted)
    if re.match(rf'"?{re.escape(mark)}"?(?:$|{SEPARATOR})', reply):
        return True
    if mark.lstrip("-").isdecimal():
        return mark == next((fields[name] for name in STATUS_FIELDS if name in fields), None)
    return mark in (fields.values() if fields else re.split(r"\s*[,;|，\n]\s*", reply))


def _fields_of(reply: str) -> dict[str, str]:
    """Return the values by name: of a JSON object only its own, else the first of each name."""
    with suppress(ValueError, RecursionError):
        if _is_object(answer := json.loads(reply)):
            return {
                name.lower(): value if isinstance(value, str) else json.dumps(value)
                for name, value in answer.items()
            }
    pairs = FIELD.findall(reply[:MAX_REPLY_LENGTH])
    return {name.lower(): value for name, value in reversed(pairs)}


# Sending.


class NotSent(Refused):
    """The other side did not take the message."""


class DeliveryUncertain(NotSent):
    """The outcome is unknown, so the message is not retried automatically."""


def send(channel: Channel, text: str, receiver: str = "") -> None:
    """Send the text, or raise NotSent. `receiver` limits an SMS to one number."""
    if channel.is_closed:
        raise NotSent(CLOSED)
    if channel.must_be_outside and is_internal_address(channel.address):
        raise NotSent(INSIDE)
    if Means(channel.means) is Means.SMS:
        to_phones = [receiver] if receiver else channel.everybody
        for phone in to_phones:
            _sms(channel, text, phone)
        return
    SENDERS[Means(channel.means)](channel, text)


def _request(method: str, address: str, **sent: Any) -> requests.Response:
    try:
        response = requests.request(
            method, address, timeout=TIMEOUT_SECONDS, allow_redirects=False, **sent
        )
    except requests.ConnectTimeout as error:
        raise NotSent("连不上对方的地址，请检查地址和网络") from error
    except requests.Timeout as error:
        raise DeliveryUncertain(UNCERTAIN_MESSAGE) from error
    except (requests.RequestException, ValueError) as error:
        if _was_connected(error):
            raise DeliveryUncertain(UNCERTAIN_MESSAGE) from error
        raise NotSent("连不上对方的地址，请检查地址和网络") from error
    if response.status_code in UNCERTAIN_STATUSES:
        raise DeliveryUncertain(f"对方回答 {response.status_code}：{UNCERTAIN_MESSAGE}")
    if response.status_code != requests.codes.ok:
        raise NotSent(f"对方回答 {response.status_code}，没有收下")
    return response


def _was_connected(error: Exception) -> bool:
    """Whether the connection broke after the message went out, so that it may have arrived."""
    return isinstance(error, requests.ConnectionError) and "Connection aborted" in str(error)


def _log_refusal(channel: Channel, response: object) -> None:
    log.warning("channel %s was refused: %s", channel.pk, str(response)[:MAX_LOGGED_REPLY_LENGTH])


def _post_to_robot(channel: Channel, address: str, values: dict[str, Any], *codes: str) -> None:
    """Post `values`; raise NotSent unless the first of the reply's fields `codes` is 0."""
    response = _request("POST", address, json=values)
    try:
        reply = response.json()
    except ValueError as error:
        raise NotSent("这个地址不是群机器人的地址") from error
    code = (
        next((reply[name] for name in codes if name in reply), None) if _is_object(reply) else None
    )
    if code != 0:
        _log_refusal(channel, reply)
        raise NotSent(f"机器人没有收下：{describe_code(ROBOT_ERRORS, code)}")


def _is_object(reply: object) -> bool:
    return isinstance(reply, dict)


def _wecom(channel: Channel, text: str) -> None:
    message = {"msgtype": "text", "text": {"content": text}}
    _post_to_robot(channel, channel.address, message, "errcode")


def _dingtalk(channel: Channel, text: str) -> None:
    address = channel.address
    if channel.secret:
        now = str(round(time.time() * 1000))
        digest = _sign(channel.secret, f"{now}\n{channel.secret}")
        signed = urlencode({"timestamp": now, "sign": digest})
        address = f"{address}{'&' if '?' in address else '?'}{signed}"
    message = {"msgtype": "text", "text": {"content": text}}
    _post_to_robot(channel, address, message, "errcode")


def _feishu(channel: Channel, text: str) -> None:
    message: dict[str, Any] = {"msg_type": "text", "content": {"text": text}}
    if channel.secret:
        now = str(round(time.time()))
        # the key is what is signed at the other robots; the text is empty
        message |= {"timestamp": now, "sign": _sign(f"{now}\n{channel.secret}", "")}
    # the older robots answer {"StatusCode": 0, "StatusMessage": "success"} and no code
    _post_to_robot(channel, channel.address, message, "code", "StatusCode")


def _sign(key: str, text: str) -> str:
    return base64.b64encode(hmac.digest(key.encode(), text.encode(), hashlib.sha256)).decode()


def _sms(channel: Channel, text: str, phone: str) -> None:
    """The gateway's address as its provider gives it, with {phone} and {text} in it."""
    if channel.call == Call.AS_GIVEN:
        address = channel.address.replace("{phone}", quote(phone, safe=""))
        reply = _request("GET", address.replace("{text}", quote(text, safe="")))
    else:
        parts = urlsplit(channel.address)
        bare = urlunsplit((parts.scheme, parts.netloc, parts.path, "", ""))
        fields = parse_qsl(parts.query, keep_blank_values=True)
        form = {k: v.replace("{phone}", phone).replace("{text}", text) for k, v in fields}
        reply = _request("POST", bare, data=form)
    response = _decode(reply.content)
    if not channel.good_answer:  # a channel saved before the mark was required
        raise DeliveryUncertain("已交给短信网关，不知道是否收下：请给这个渠道填上“发送成功标识”")
    if not is_accepted(response, channel.good_answer):
        _log_refusal(channel, response.strip())
        # It may have been taken and billed all the same, so only a person sends it again.
        raise DeliveryUncertain(
            f"短信网关的回答里没有“{channel.good_answer}”，不能确定是否发出，请向服务商查原因"
        )


def _decode(content: bytes) -> str:
    """Gateways seldom name their charset, and `requests` would then assume Latin-1."""
    try:
        return content.decode()
    except UnicodeDecodeError:
        return content.decode("gb18030", errors="replace")


def _mail(channel: Channel, text: str) -> None:
    host, _, port = channel.address.partition(":")
    number = int(port) if port.isdecimal() else SMTP_PORT
    # MAILERS is fixed at the start, while each channel names a server of its own.
    connection = EmailBackend(
        alias=f"channel-{channel.pk}",
        host=host,
        port=number,
        username=channel.sender if channel.secret else "",
        password=channel.secret,
        use_ssl=number == SSL_PORT,
        use_tls=number == STARTTLS_PORT,
        timeout=TIMEOUT_SECONDS,
    )
    subject = text.partition("\n")[0]
    letter = EmailMessage(subject, text, channel.sender, channel.everybody)
    try:
        connection.send_messages([letter])
    except (SMTPException, OSError) as error:
        _log_refusal(channel, error)
        raise _mail_refusal(error) from error
    finally:
        connection.close()


def _mail_refusal(error: Exception) -> NotSent:
    if isinstance(error, TimeoutError):
        return DeliveryUncertain(UNCERTAIN_MESSAGE)
    if isinstance(error, SMTPRecipientsRefused):
        refusals = [
            f"{who}（{describe_code(MAIL_ERRORS, why[0])}）"
            for who, why in error.recipients.items()
        ]
        return NotSent(f"邮件服务器没有收下：{'；'.join(refusals)}")
    if isinstance(error, SMTPResponseException):
        reason = describe_code(MAIL_ERRORS, error.smtp_code)
        return NotSent(f"邮件服务器没有收下：{reason}")
    return NotSent("连不上邮件服务器，请检查地址、端口和网络")


SENDERS: dict[Means, Callable[[Channel, str], None]] = {
    Means.MAIL: _mail,
    Means.WECOM: _wecom,
    Means.DINGTALK: _dingtalk,
    Means.FEISHU: _feishu,
}

"""Messages for the documented error codes of chat robots and mail servers.

Raw responses are never shown, or whoever sets up a channel could read any server's reply.
"""

from __future__ import annotations

UNKNOWN_CODE_MESSAGE = "对方没有收下（代码 {code}），请按代码查服务商的说明"
ROBOT_ERRORS = {
    93000: "机器人的网址不对，或者机器人已被移出群，请重新复制网址",
    45009: "发得太频繁，对方暂时不收",
    40008: "对方不认识这种消息",
    300001: "机器人的网址不对，请重新复制",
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


def describe_code(codes: dict[int, str], code: object) -> str:
    known = codes.get(code) if isinstance(code, int) else None
    return known or UNKNOWN_CODE_MESSAGE.format(code=code if isinstance(code, int) else "不明")

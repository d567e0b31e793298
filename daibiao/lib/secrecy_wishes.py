"""Recognise words by which a resident asks not to be named."""

import re

_WISH_FOR_SECRECY = re.compile(
    r"(?<![不无])(?:要求?|希望|请求?|注意|需要?|[（(]|^)[^，。；不无]{0,4}保密"
    r"|(?<![不无非])(?<![不无][需须用必])(?<![不无]要求)(?<!是否)匿名"
    r"|(?:不愿意?|不要|不想|请?勿|不便)(?:公开|透露|署名|留名)"
)
# In a resident's own words; 保密 alone may be its subject.
_FEAR_OF_BEING_NAMED = re.compile(
    r"(?:怕|担心|免遭|避免)[^，。；]{0,6}报复"
    r"|(?:别|不要|勿|不能)[^，。；]{0,10}(?:是我|我的(?:姓名|名字|电话|身份|信息))"
    r"|(?:请|希望|[替为给帮][我其他她]|(?:本人|反映人|来访人|当事人)要求)[^，。；不无]{0,4}(?:保密|匿名)"
    r"|(?:不[要得可能宜]?|勿|别|禁止|严禁)(?:外传|外泄|对外(?:说|讲|透露))"
)
_WAIVER = re.compile(
    r"(?:[不无][需须用必]?要?求?(?:保密|匿名)|(?:可以?|同意|愿意)(?:公开|实名)(?:姓名)?)。?"
)


def waives_secrecy(remark: str) -> bool:
    """Return whether a remark says nothing but that the name may be shown: 无需匿名."""
    return bool(_WAIVER.fullmatch(remark))


def asks_for_secrecy(remark: str) -> bool:
    """Return whether a remark notes the wish: 反映人要求保密."""
    return bool(_WISH_FOR_SECRECY.search(remark))


def fears_being_named(text: str) -> bool:
    """Return whether a resident's own words hold the wish: 别说是我反映的."""
    return bool(_FEAR_OF_BEING_NAMED.search(text))

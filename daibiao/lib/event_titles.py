"""Tell what an event was about (农村饮水工程) from what it was called (第三次“两条例”执法检查).

A topic can stand after 就 or 围绕 in a sentence of ours. A name is only ever quoted whole.
"""

from daibiao.lib.lazy_regex import lazy_re

_NO_TOPIC = lazy_re(
    r"[等”\"]$"  # an open list, or a motto
    r"|怎么|怎样|如何|[吗呢？?！!]|[一-鿿]\s+[一-鿿]"  # a headline's question, or its two halves
    r"|第.{1,3}[次期轮批]|暨|情况.|开展|进行"
    r"|^(?:[省市县区镇乡两三级、]|街道|人大|代表|主席团|常委会)+$"  # who went, not what they saw
)
_NAME = lazy_re(r".(?:视察|调研|检查|督查|活动)$")
# 组织代表视察 is a clause, although it ends as a name does.
_CLAUSE = lazy_re(r"^(?:组织|开展|参加|陪同|接受|迎接|[对就在到赴])|开展|进行|[，。]|[镇乡道]人大")


def is_plain_topic(words: str) -> bool:
    """Return whether the words are a topic, with nothing left over from a longer phrase."""
    return bool(words) and not _NO_TOPIC.search(words)


def is_event_name(title: str) -> bool:
    """Return whether the title names an inspection or activity, and so can follow 开展."""
    return bool(_NAME.search(title)) and not _CLAUSE.search(title)

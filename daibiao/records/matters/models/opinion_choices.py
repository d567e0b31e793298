"""The choices of an opinion: channel, topic, route, result and means of feedback."""

from typing import Any

from django.db.models import TextChoices

# Merged opinions share these fields; feedback and rating remain each speaker's own.
SHARED_FIELDS = (
    "route",
    "routed_on",
    "route_before",
    "unit_id",
    "handed_over_on",
    "due_on",
    "result",
    "resulted_on",
    "answer",
    "outcome",
    "outcome_line",
)


class Channel(TextChoices):
    RECEPTION = "reception", "接待日"
    VISIT = "visit", "走访"
    FORUM = "forum", "座谈"
    PHONE = "phone", "电话"
    SCAN = "scan", "扫码"
    DEPUTY = "deputy", "代表转交"


class Route(TextChoices):
    ON_SPOT = "on_spot", "当场答复"
    VILLAGE = "village", "村组办理"
    TOWNSHIP = "township", "镇级交办"
    COUNTY = "county", "上报县级"
    SUGGESTION = "suggestion", "转为代表建议"
    TOPIC = "topic", "列入议题或民生项目"
    PETITION = "petition", "转信访（不属受理范围）"


class Topic(TextChoices):
    ROADS = "roads", "道路交通"
    WATER = "water", "饮水水利"
    POWER = "power", "电力通信"
    ENVIRONMENT = "environment", "人居环境"
    INDUSTRY = "industry", "产业发展"
    EDUCATION = "education", "教育"
    HEALTH = "health", "医疗卫生"
    WELFARE = "welfare", "社会保障"
    LAND = "land", "土地林权"
    CULTURE = "culture", "文化体育"
    OTHER = "other", "其他"


class Result(TextChoices):
    OPEN = "open", "正在办理"
    ANSWERED = "answered", "当场答复"
    CLOSED = "closed", "办结"
    CANNOT = "cannot", "解释说明结案"
    REFERRED = "referred", "已转出"


class Told(TextChoices):
    """How the speaker was informed of the result."""

    CALL = "call", "打电话"
    VISIT = "visit", "上门"
    MESSAGE = "message", "发信息"
    WALL = "wall", "张榜或广播"
    SLIP = "slip", "本人查回执"


def current_result_label(opinion: Any) -> str:
    """Return the result's label, or 重新办理 while a rework is open."""
    return "重新办理" if opinion.has_open_rework() else str(opinion.get_result_display())

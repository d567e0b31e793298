"""Local parameters for sessions of the congress and meetings of its presidium."""

from daibiao.core.places.parameters.parameter import Basis, OtherRegionRule, Parameter, Unit

SESSIONS = "人代会"
PRESIDIUM = "主席团"
ZHEJIANG = "浙江省乡镇人民代表大会工作条例（2016年）"
CHONGQING = "重庆市乡镇人民代表大会工作条例（2016年）"
HENAN = "河南省乡镇人民代表大会主席团工作条例（2016年）"
SHANDONG = "山东省乡镇人民代表大会工作若干规定（2015年）"
BEIJING = "北京市乡、民族乡、镇人民代表大会组织条例（2016年，已被取代）"
GUANGDONG = "广东省乡镇人大主席和主席团工作条例（1995年，已被取代）"

PARAMETERS = (
    Parameter(
        code="session.per_year",
        subject=SESSIONS,
        name="每年人代会次数",
        unit=Unit.TIMES_A_YEAR,
        default=2,
        source="地方组织法第十四条第一款",
        basis=Basis.LAW,
        high=12,
        bound="法律规定每年至少举行一次，乡镇一般每年举行两次",
        help="一年开几次人代会。少于法定的一次是违法，少于一般的两次会提醒。",
    ),
    Parameter(
        code="session.notice_days",
        subject=SESSIONS,
        name="会议提前通知代表",
        unit=Unit.DAYS,
        high=90,
        help="开会前多少天把日期和议程通知代表。",
        elsewhere=(
            OtherRegionRule(words="7日", source=ZHEJIANG),
            OtherRegionRule(words="10日", source=CHONGQING),
            OtherRegionRule(words="7日，附主要文件草案", source=GUANGDONG),
        ),
    ),
    Parameter(
        code="session.papers_days",
        subject=SESSIONS,
        name="会议文件提前送达",
        unit=Unit.DAYS,
        high=60,
        help="开会前多少天把文件送到代表手上。",
        elsewhere=(OtherRegionRule(words="至少1日", source=ZHEJIANG),),
    ),
    Parameter(
        code="session.days",
        subject=SESSIONS,
        name="会期",
        unit=Unit.DAYS,
        high=30,
        help="每次人代会至少开几天。",
        elsewhere=(
            OtherRegionRule(words="至少1天", source=ZHEJIANG),
            OtherRegionRule(words="至少1天", source=CHONGQING),
            OtherRegionRule(words="至少1天", source=HENAN),
        ),
    ),
    Parameter(
        code="presidium.meetings_per_year",
        subject=PRESIDIUM,
        name="每年主席团会议次数",
        unit=Unit.TIMES_A_YEAR,
        high=60,
        help="闭会期间主席团一年至少开几次会。",
        elsewhere=(
            OtherRegionRule(words="每三个月至少1次", source=ZHEJIANG),
            OtherRegionRule(words="每季度至少1次", source=CHONGQING),
            OtherRegionRule(words="每三个月至少1次", source=HENAN),
        ),
    ),
    Parameter(
        code="presidium.size_least",
        subject=PRESIDIUM,
        name="主席团最少人数",
        unit=Unit.PERSONS,
        high=160,
        help="国家法律没有规定主席团的人数，由省级法规规定。",
        elsewhere=(
            OtherRegionRule(words="7至13人", source=ZHEJIANG),
            OtherRegionRule(words="7至11人", source=CHONGQING),
            OtherRegionRule(words="7至13人", source=HENAN),
            OtherRegionRule(words="7至11人", source=SHANDONG),
            OtherRegionRule(words="5至9人", source=BEIJING),
        ),
    ),
    Parameter(
        code="presidium.size_most",
        subject=PRESIDIUM,
        name="主席团最多人数",
        unit=Unit.PERSONS,
        high=160,
        help="国家法律没有规定主席团的人数，由省级法规规定。",
        elsewhere=(
            OtherRegionRule(words="13人，人口多的不超过17人", source=ZHEJIANG),
            OtherRegionRule(words="11人，九万人以上的不超过13人", source=CHONGQING),
            OtherRegionRule(words="11人，代表九十名以上的不超过13人", source=SHANDONG),
            OtherRegionRule(words="13人，最多不超过15人", source=HENAN),
            OtherRegionRule(words="9人", source=BEIJING),
        ),
    ),
    Parameter(
        code="presidium.topics_per_year",
        subject=PRESIDIUM,
        name="每年监督议题",
        unit=Unit.TOPICS_A_YEAR,
        high=60,
        help="地方组织法第十九条只说“若干”，没有规定最少几项。",
    ),
)

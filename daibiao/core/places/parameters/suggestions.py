"""Local parameters: time limits for a deputy's suggestion (代表建议)."""

from daibiao.core.places.parameters.parameter import Basis, OtherRegionRule, Parameter, Unit

SUBJECT = "代表建议"
ZHEJIANG = "浙江省关于办理代表建议的规定（2016年，已被取代）"
HENAN = "河南省关于办理代表建议的规定（2017年）"
CHONGQING = "重庆市关于办理代表建议的规定（2017年）"
CHONGQING_TOWNS = "重庆市乡镇人民代表大会工作条例（2016年）第十六条"
SHANDONG_TOWNS = "山东省乡镇人民代表大会工作若干规定（2015年）第十五条，自闭会之日起"

PARAMETERS = (
    Parameter(
        code="suggestion.reply_months",
        subject=SUBJECT,
        name="建议答复期限",
        unit=Unit.MONTHS,
        default=3,
        source="代表法第五十一条第二款",
        basis=Basis.LAW,
        high=3,
        bound="法律规定三个月内答复，本地只能规定得更短",
        help="从交办之日算起，承办单位要在这个期限内书面答复。",
        elsewhere=(
            OtherRegionRule(words="2个月", source=CHONGQING_TOWNS),
            OtherRegionRule(words="2个月", source=SHANDONG_TOWNS),
        ),
    ),
    Parameter(
        code="suggestion.difficult_months",
        subject=SUBJECT,
        name="疑难建议答复期限",
        unit=Unit.MONTHS,
        default=6,
        source="代表法第五十一条第二款",
        basis=Basis.LAW,
        high=6,
        bound="法律规定涉及面广、处理难度大的至迟六个月答复",
        help="涉及面广、处理难度大的建议，从交办之日算起最长多久答复。",
        elsewhere=(
            OtherRegionRule(words="4个月", source=CHONGQING_TOWNS),
            OtherRegionRule(words="4个月", source=SHANDONG_TOWNS),
        ),
    ),
    Parameter(
        code="suggestion.review_workdays",
        subject=SUBJECT,
        name="建议审核期限",
        unit=Unit.WORKDAYS,
        high=60,
        help="收到建议后多久审核完：受理，或者退回并说明理由。",
    ),
    Parameter(
        code="suggestion.return_workdays",
        subject=SUBJECT,
        name="退办期限",
        unit=Unit.WORKDAYS,
        high=60,
        help="承办单位认为交错了的，收到后多久内提出退办。",
        elsewhere=(
            OtherRegionRule(words="10个工作日", source=HENAN),
            OtherRegionRule(words="10个工作日", source=CHONGQING),
            OtherRegionRule(words="5个工作日", source="浙江省关于办理代表建议的规定（2023年）"),
        ),
    ),
    Parameter(
        code="suggestion.reassign_workdays",
        subject=SUBJECT,
        name="改交期限",
        unit=Unit.WORKDAYS,
        high=60,
        help="同意退办后，主席团多久内调整承办单位。",
    ),
    Parameter(
        code="suggestion.assist_months",
        subject=SUBJECT,
        name="协办意见期限",
        unit=Unit.MONTHS,
        high=6,
        bound="协办意见不能晚于答复期限",
        help="协办单位多久内把意见交给主办单位。",
        elsewhere=(
            OtherRegionRule(words="2个月", source=ZHEJIANG),
            OtherRegionRule(words="2个月", source=HENAN),
            OtherRegionRule(words="30个工作日", source=CHONGQING),
        ),
    ),
    Parameter(
        code="suggestion.consult_workdays",
        subject=SUBJECT,
        name="面商期限",
        unit=Unit.WORKDAYS,
        high=120,
        help="承办单位收到后多久内同代表当面沟通一次。法律要求沟通，没有规定天数。",
        elsewhere=(OtherRegionRule(words="20个工作日", source=CHONGQING),),
    ),
    Parameter(
        code="suggestion.feedback_workdays",
        subject=SUBJECT,
        name="代表评价期限",
        unit=Unit.WORKDAYS,
        high=120,
        help="代表收到答复后多久内交回征询意见表；逾期的经提醒后不计入满意率。",
        elsewhere=(
            OtherRegionRule(words="10个工作日", source=HENAN),
            OtherRegionRule(words="20个工作日", source=CHONGQING),
        ),
    ),
    Parameter(
        code="suggestion.rehandle_months",
        subject=SUBJECT,
        name="重新办理期限",
        unit=Unit.MONTHS,
        default=1,
        source=ZHEJIANG,
        basis=Basis.PRACTICE,
        high=6,
        help="代表不满意的，承办单位多久内重新办理并再次答复。",
        elsewhere=(
            OtherRegionRule(words="1个月", source=HENAN),
            OtherRegionRule(words="2个月", source=CHONGQING),
        ),
    ),
)

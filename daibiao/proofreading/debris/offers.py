"""Sentences that sell something, whatever it is.

Told by two things at once: they lure, urge, boast or name a trade in more than one way, and they
have none of the words by which a report tells of such a trade.
"""

from __future__ import annotations

from collections.abc import Iterator

from daibiao.proofreading.searching.when_used import when_used

_LURES = (
    r"立减|直降|立省|立享|优惠(?!政策)|特价|特惠|低至|[\d一二三五六七八九]折|半价|包邮|[仅只][需要售]\d|\d元起|免费(?:试|送|领|咨询|上门|量|设计|体验|测)"
    "|[即就]送|赠送?好礼|好礼|返现|红包|限时|限量|秒杀|清仓|促销|大酬宾|货到付款|[无零0]首付|首付|免息|低息|月入|日赚|日结|名额有限|先到先得|价格(?:实惠|公道|从优)|量大从优"
    "|送货上门|批发|[九八]成新|最高\\d|手续简[单便]|随叫随到|随到随学"
)
_URGES = (
    r"详询|详情|垂询|咨询(?:热线|电话)?|热线|客服|致电|来电|私信|[加搜]微信|扫码|点击|下单|抢购|订购|选购|预订|团购|速来|快来|赶快|赶紧|认准|就[上找选来到用]|请[上找选到]"
    r"|欢迎(?:光临|惠顾|品尝|加盟|来|到店)|到店|进店|下载|立即|马上|报名|招商|加盟|诚[招聘邀]|招代理|1[3-9]\d[\dxX*-]{8,}|400-?\d|[qQ]{2}"
    "|有意者|请联系|联系[\u4e00-\u9fff]?(?:先生|女士|老师|经理)|电话|关注|搜索|招生|承接|出售|转让|推广|广告"
)
_BOASTS = (
    "祖传|秘方|专治|根治|[包保]过|包[教会治退]|退款|见效|不反弹|正品|正宗|厂家直[销供发]|厂家批|直销|首选|名师|一对一|原创|当天|极速|秒[批到]|轻松|不用愁|[无免]抵押"
    "|品质|一站式|高薪|稳赚|躺赚|热[销卖]|爆款|新品|开业|开盘|全场|新老|哪家[强好]|火热|包您|靠谱|海量|每[天日]更新|各类|优质"
)
_TRADES = (
    "网校|学员|课程|题库|考证|考研|学历提升|代[写办开理]|论文|贷款|借款|放款|额度|理财|炒股|楼盘|户型|现房|旺铺|装修|家具|二手车|驾校|旅行社|[一二三五七]日游"
    "|白酒|茶叶|保健|减肥|瘦身|植发|商城|旗舰店|本店|门店|APP|app|手游|兼职|刷单|会员|模板|PPT|范文|培训班|写作|工作室|搬家|笔杆"
)
_SELLING = when_used(
    f"(?P<lures>{_LURES})|(?P<urges>{_URGES})|(?P<boasts>{_BOASTS})|(?P<trades>{_TRADES})"
)
_SELLS = when_used(f"{_LURES}|{_BOASTS}|{_TRADES}")
_PIECE = when_used(r"[【\[（(][^【】\[\]（）()\n]{8,60}[】\]）)]|[^。！？!\n【\[（(]{8,70}[。！!]?")
_TELLS = when_used(
    "代表|人大|主席|选民|群众|[镇乡村县]|政府|社区|街道|居民|农[户民]|老人|部门|建议|反映|组织|开展|举办|宣传|查处|整治|落实|政策|帮助|引导|[了他她]|我[^们]|合作社|设立|开通[^会]|安排|签订|提供|服务站|办公室"
)
_ENOUGH = 3


def offers(text: str) -> Iterator[tuple[int, int]]:
    """Where they stand."""
    for piece in _PIECE.finditer(text) if _SELLS.search(text) else ():
        if _TELLS.search(piece[0]):
            continue
        found = {match[0]: match.lastgroup for match in _SELLING.finditer(piece[0])}
        ways = len(set(found.values()))
        if ways > 1 and len(found) + piece[0].endswith(("！", "!")) >= _ENOUGH:
            yield piece.span()

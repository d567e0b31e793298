"""The county's own yearly report: written like a town's, its numbers over all towns together."""

from __future__ import annotations

from daibiao.lib.periods import Period
from daibiao.places.models import County
from daibiao.reports.renewal import renewed
from daibiao.reports.renewing.compose import Composed

USUAL = """{county}人大常委会{year}年乡镇人大工作情况报告
{year}年，县人大常委会坚持以习近平新时代中国特色社会主义思想为指导，在县委领导下，加强对乡镇人大工作的联系和指导，推动乡镇人大依法履职。现将有关情况报告如下：
一、代表队伍和阵地建设
全县共有乡镇人大代表XX名，分成XX个代表小组，已建成代表之家XX个。
二、依法行使职权
召开乡镇人大主席团会议XX次。听取和审议专项工作报告XX项，组织视察XX次、专题调研XX次、执法检查XX次，提出审议意见XX条。
三、联系群众
接待选民XX人次，走访联系户XX户次，收集群众意见建议XX条，共办结XX条，正在办理XX条。化解矛盾纠纷XX起。
四、代表建议办理
收到代表建议XX件，已交办XX件，已答复XX件，办复率XX%。
五、学习培训和履职活动
组织学习培训XX场次，参加XX人次，开展代表活动XX次。组织代表向选民述职XX人次。
六、下一步工作
继续指导乡镇人大规范代表之家管理，督促办理代表建议和群众意见，办理结果及时反馈本人。
"""


def usual(county: County, year: int) -> str:
    """What a county begins with that has no report of last year."""
    return USUAL.format(county=county.name, year=year)


def compose_of(county: County, year: int, period: Period, text: str) -> Composed:
    """`text` is a past report of the county; empty: the usual one."""
    template = text.strip() or usual(county, year)
    return renewed(county, year, period, template)[0]

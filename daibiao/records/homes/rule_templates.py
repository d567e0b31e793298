"""Model texts of the rules and duties that usually hang in a home, for a town to adapt.

They name no frequency or deadline, because counties set their own.
"""

from collections.abc import Iterable
from dataclasses import dataclass

from daibiao.records.homes.models import HouseRule


@dataclass(frozen=True)
class RuleTemplate:
    """The sentences of `gist` go on the board; `articles` are the lines of the full text."""

    name: str
    gist: str
    articles: tuple[str, ...]

    @property
    def text(self) -> str:
        return "\n".join(self.articles)


TEMPLATES = (
    RuleTemplate(
        "代表之家工作职责",
        "组织代表学习，交流履职经验。安排接待和走访，听取群众意见。登记、转交意见，跟踪办理结果。",
        (
            "一、组织代表学习宪法、法律法规和有关政策，交流履职经验。",
            "二、安排代表接待、走访选民和群众，听取意见和要求。",
            "三、登记、转交群众意见，跟踪办理情况，及时反馈结果。",
            "四、为代表小组活动和代表视察、调研、述职提供服务。",
            "五、公开代表名单和接待安排，建立活动台账，妥善保管资料。",
        ),
    ),
    RuleTemplate(
        "学习培训制度",
        "按年度计划集中学习，平时自学。学宪法法律、有关政策和实用技术。因故不能参加的，事先请假，事后补学。",
        (
            "一、按年度计划组织代表集中学习，代表平时坚持自学。",
            "二、学习宪法、法律法规、有关政策、履职知识和实用技术。",
            "三、因故不能参加的，事先请假，事后补学。",
            "四、学习的时间、内容和参加人员如实登记。",
        ),
    ),
    RuleTemplate(
        "接待选民制度",
        "代表轮流接待，时间、名单提前公布。意见逐条登记，能当场说明的当场说明。未经本人同意，不公开来访人的信息。",
        (
            "一、代表按值班表轮流接待，时间、地点和代表名单提前公布。",
            "二、值班代表按时到岗；不能到岗的，事先请假，商请其他代表调换。",
            "三、耐心听取来访群众的意见，逐条登记。",
            "四、能当场说明的当场说明，需要办理的按程序转交。",
            "五、涉及诉讼、信访、举报的，告知来访人向有关机关反映。",
            "六、未经本人同意，不公开来访人的个人信息。",
        ),
    ),
    RuleTemplate(
        "联系选民制度",
        "经常走访原选区选民和联系户。了解生产生活中的困难，及时反映。回答选民的询问，听取选民的评价。",
        (
            "一、代表通过走访、座谈、电话等方式，经常联系原选区选民。",
            "二、向选民宣传法律法规和政策，传达人民代表大会会议精神。",
            "三、了解群众生产生活中的困难，做好记录，及时反映。",
            "四、对群众普遍关心的问题，调查研究后提出建议、批评和意见。",
            "五、回答选民对代表工作的询问，听取选民的评价。",
        ),
    ),
    RuleTemplate(
        "视察调研制度",
        "围绕群众普遍关心的问题确定题目。到现场看，向群众问，如实记录。提出意见建议，不直接处理问题。",
        (
            "一、围绕群众普遍关心的问题确定题目，事先做好准备。",
            "二、到现场察看，听取群众和有关单位的意见，如实记录。",
            "三、代表可以提出建议、批评和意见，但不直接处理问题。",
            "四、意见建议按程序转交，办理情况向代表反馈。",
        ),
    ),
    RuleTemplate(
        "述职评议制度",
        "代表向原选区选民报告履职情况。当面听取评议，接受选民监督。对选民的意见，说明怎样改进。",
        (
            "一、代表以口头或书面方式，向原选区选民报告履职情况。",
            "二、如实报告出席会议、参加活动、提出建议和联系群众的情况。",
            "三、听取选民的评议，回答询问，接受监督。",
            "四、对选民的意见，说明怎样改进；述职和评议情况如实登记。",
        ),
    ),
    RuleTemplate(
        "人大代表职责",
        "按时出席会议，密切联系群众，反映意见，接受监督。",
        (
            "一、模范遵守宪法和法律，保守国家秘密，协助宪法和法律的实施。",
            "二、按时出席本级人民代表大会会议，认真审议各项议案和报告。",
            "三、参加统一组织的视察、调研等活动，加强履职学习。",
            "四、与选民和群众保持密切联系，听取和反映他们的意见和要求。",
            "五、向原选区选民报告履职情况，接受选民监督。",
            "六、遵守社会公德，廉洁自律，公道正派，勤勉尽责。",
        ),
    ),
    RuleTemplate(
        "群众意见办理流程",
        "登记、分类、转交、办理、反馈、归档。",
        (
            "一、登记：记录反映的时间、事项和联系方式。",
            "二、分类：按事项的性质和职责分工，提出处理意见。",
            "三、转交：交有关单位研究办理，写明答复期限。",
            "四、办理：承办单位按期答复；一时不能解决的，说明原因。",
            "五、反馈：向反映人反馈办理结果，征询其意见。",
            "六、归档：登记、答复和反馈材料一并保存。",
        ),
    ),
)
WALL_TEMPLATES = TEMPLATES[:6]  # as many as the board holds


def unused_templates(rules: Iterable[HouseRule]) -> list[RuleTemplate]:
    """Return the templates whose name none of the rules has."""
    names = {rule.name for rule in rules}
    return [template for template in TEMPLATES if template.name not in names]

"""A sample template with blanks, for users who want to try filling before uploading their own."""

from daibiao.text.documents import docx
from daibiao.text.documents.text_to_paper import paper_from_text

NAME = "人大工作汇报（样例）"

# The blanks on the deputies' schooling and on 实事 stay open with offers. The quoted campaign is
# another town's, so that the look-up has something to show.
_TEXT = """{town}{year}年人大工作汇报
县人大常委会：
现将{year}年的人大工作汇报如下。
一、监督工作
听取和审议专项工作报告XX项，组织代表视察XX次，开展专题调研XX次。全年收到代表建议XX件，已答复XX件。
二、代表工作
镇人大代表中，大专以上文化的XX名。建成代表之家XX个，举办代表培训XX场次。组织开展了“茶乡夜话”主题活动。
三、联系群众
代表入户走访XX户次，接待选民XX人次，为民办实事XX件。主要数据见下表。
项目\t单位\t数量
收集群众意见建议\t条\tXX
排查矛盾纠纷\t起\tXX
化解矛盾纠纷\t起\tXX
特此汇报。
"""


def sample_file(town: str, year: int) -> bytes:
    """Return the sample template for that town and year as a Word file."""
    return docx.write(paper_from_text(_TEXT.format(town=town, year=year)))

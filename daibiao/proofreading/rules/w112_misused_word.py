"""W112 词义用错：群众莅临代表之家，态度差强人意、意见很大。"""

from __future__ import annotations

from daibiao.proofreading.checks.by_line import by_line
from daibiao.proofreading.checks.wordlists import listed
from daibiao.proofreading.rule import Level, Rule

RULE = Rule(
    code="W112",
    kind="word_substitution",
    name="词义用错",
    level=Level.WARNING,
    message="“{quote}”用在这里意思不对，疑为“{right}”：{reason}",
    why="这些词照字面猜，意思往往正好相反，或者敬谦颠倒、褒贬不分。",
    authority="《现代汉语词典》",
    check=by_line(listed("misused")),
    bad=(
        "群众莅临代表之家反映问题。",
        "窗口服务差强人意，群众很不满意，意见较大。",
        "年轻代表首当其冲报了名。",
        "当选以后，他不孚众望，修通了进村的路。",
        "经大会任命，李志强当选为镇长。",
        "代表们不胜其烦地讲解政策。",
        "遇到火情，请拨打火警电话110。",
    ),
    good=(
        "县人大常委会领导莅临我镇指导工作。",
        "演出虽然简单，倒也差强人意。",
        "洪水来时，河边三户首当其冲。",
        "他不负众望，修通了进村的路，会议任命了三名工作人员。",
    ),
)

"""Extract search terms from a short Chinese text, to find stored texts on the same topic."""

from daibiao.lib.lazy_regex import lazy_re

_CHINESE = lazy_re("[\u4e00-\u9fff]+")
# Words that nearly every item has, or that name a kind of paper or a cell and no subject.
_EVERYWHERE = lazy_re(
    "人大代表|人大|代表|主席团?|全[县镇乡区年]|乡镇|工作会?|情况|活动|开展|组织|进行|监督|交流|发言"
    "|报告|汇报|总结|要点|材料|做法|特色|经验|问题|不足|打算|今年|明年|下一年|第一人称|个人|履职|题目"
    "|左右|数量|次数|人数|个数|合计|项目|单位|备注|指标|数据|最有|最多|一两项|一个|出发|分条|关于"
    "|[一二两三四五六七八九十百千]+字|[的和与及在讲写就从用]"
)


def key_words(text: str) -> list[str]:
    """Return the distinct pairs of adjacent Chinese characters in a text, without stop words."""
    runs = _CHINESE.findall(_EVERYWHERE.sub(" ", text))
    return [*dict.fromkeys(run[at : at + 2] for run in runs for at in range(len(run) - 1))]

"""Rule Y114: a deadline or a planned date lies before the time of writing."""

import re
from collections.abc import Iterator

from daibiao.lib.date_tokens import DAY, MONTH, MONTH_AND_DAY, MONTH_OR_DAY
from daibiao.lib.lazy_regex import lazy_re
from daibiao.text.proofreading.page import Page
from daibiao.text.proofreading.rule import Hit, Level, Rule

_YEAR = r"20\d\d"
# The opening event is taken to be recent: 2024年5月14日，镇人大主席团组织
_OPENING_EVENT = lazy_re(
    rf"(?P<year>{_YEAR})(?:年{MONTH_OR_DAY}(?:[至—]{DAY})?[，,]|-\d\d-\d\d"
    f"|年{MONTH_AND_DAY}(?=[^，。]{{0,16}}(?:召开|举行|举办)))"
)
_DUE = lazy_re(
    rf"(?:(?P<will>(?<!原)(?:将|拟|定|下次[\u4e00-\u9fff]{{2,4}}于|计划|预计|力争|争取|确保)[于在到]?)|(?<![曾原])(?:请|须|要求|务必|应当?|建议)[^。\n]{{0,30}}?)"
    f"(?P<at>(?P<due>{_YEAR})年)(?:{MONTH}(?:{DAY}|底|末)?|年?底|年末|年内)(?(will)(?!的|以来)|[之以]?前)"
)
_REPORT_TITLE = lazy_re(rf"^(?P<year>{_YEAR})年(?:度)?[^，。；\n]{{0,20}}(?:述职|总结|报告|汇报)")
_INTENDS = lazy_re(
    rf"(?:^|(?<=[。；\n]))(?P<at>(?P<due>{_YEAR})年)，?(?:我们?|镇人大|乡人大|主席团|本人)(?:打算|计划|准备|将(?!近))"
)
# A promise that is still open.
_PROMISED = lazy_re(
    rf"(?:^|(?<=[。\n]))(?![^。\n]*(?:[原曾未却但]|去年|已经?(?:建成|完[成工])|推迟|逾期|当时|[如按]期))"
    r"[^。\n]*?(?:(?:力争|争取|承诺|务必|将)[于在到]?|确保(?:[^，。]{0,10}[于在到])?)"
    f"(?P<at>(?P<due>{_YEAR})年)(?:{MONTH}(?:{DAY}|底|末)?|年?底|年末)[之以]?前(?!的)"
)
_NEXT = lazy_re(rf"(?:下一?[次期]|明年)[\u4e00-\u9fff]{{0,8}}[定拟将]于(?P<at>(?P<due>{_YEAR})年)")
_DOCUMENT_PERIOD = lazy_re(
    rf"(?P<year>{_YEAR})年(?:{MONTH}|度?[^，。；\n]{{0,20}}(?:总结|报告|汇报)|主要工作|的工作|[上下]半年)"
)
_EXHORTATION = lazy_re(rf"为[^，。]{{0,6}}(?:完成|实现)(?P<at>(?P<due>{_YEAR})年)[^，。]{{2,12}}而")
_NEW = lazy_re(rf"(?:新的|票决)(?P<at>(?P<due>{_YEAR})年)(?=[，里]|度?民生实事项目；)")
_REVIEWED_YEAR = lazy_re(rf"(?:过去的|回顾|回首|告别)(?P<year>{_YEAR})年")
_OUTLOOK_YEAR = lazy_re(
    rf"(?:^|(?<=[。\n，]))(?:做好|展望|迈入|新的)(?P<at>(?P<due>{_YEAR})年)的?(?:各项)?(?:工作)?，"
)
# 2024年10月至12月，将组织代表述职; 2020年就要过去了
_DATED_AHEAD = lazy_re(
    rf"(?:^|(?<=[。\n，]))(?P<at>(?P<due>{_YEAR})年)(?:(?:[\d月日至—]{{2,8}}|[上下]半年|第[一二三四]季度)，(?:[镇乡]人大|主席团)?(?:将(?![^，。]*了)|拟|计划)"
    r"|(?:就要|即将|马上就要)(?:过去|结束))"
)
_TITLED = lazy_re(f"(?P<year>{_YEAR})年(?:{MONTH}|第[一二三四]季度|[镇乡]人大工作总结)")
# under a heading of a scheme for 2019: 2018年12月，对完成情况进行测评
_SCHEME = lazy_re(rf"(?P<year>{_YEAR})年[^，。\d\n]{{0,16}}(?:方案|安排|计划|要点)$")
_STEP = lazy_re(
    rf"(?<=\n)(?P<at>(?P<due>{_YEAR})年){MONTH}[上中下旬底初前]{{0,2}}，(?![^。]*[了已])[^。]*(?:完成情况|年终|总结|验收|测评)"
)
_MONTH = lazy_re(r"年(\d{1,2})月")
_FIRST_LINES = 4
_MIN_MONTHS_OVERDUE = 8


def check(page: Page) -> Iterator[Hit]:
    yield from {hit.start: hit for hit in _find_past_deadlines(page)}.values()


def _find_past_deadlines(page: Page) -> Iterator[Hit]:
    opening = "\n".join(line.text for line in page.lines[:_FIRST_LINES])
    event = _OPENING_EVENT.search(opening)
    report_title = _REPORT_TITLE.search(page.title.text) if page.title else None
    for reference, pattern, why in (
        (event, _DUE, "正文说的是{}年的事"),
        (_DOCUMENT_PERIOD.search(opening), _PROMISED, "正文说的是{}年的事"),
        (_DOCUMENT_PERIOD.search(opening), _EXHORTATION, "正文说的是{}年的事"),
        (_DOCUMENT_PERIOD.search(opening), _NEXT, "正文说的是{}年的事"),
        (_DOCUMENT_PERIOD.search(opening), _NEW, "正文说的是{}年的事"),
        (_TITLED.search(opening), _DATED_AHEAD, "正文说的是{}年的事"),
        (_SCHEME.search(page.title.text) if page.title else None, _STEP, "安排的是{}年的事"),
        (report_title, _INTENDS, "报告的是{}年，打算的是以后的事"),
    ):
        if not reference:
            continue
        for match in pattern.finditer(page.text):
            if match["due"] < reference["year"] or _is_months_overdue(match, reference, event):
                params = {"quote": match["at"], "why": why.format(reference["year"])}
                yield Hit(*match.span("at"), params)
    reviewed = _REVIEWED_YEAR.search(page.text)
    if not reviewed:
        return
    for match in _OUTLOOK_YEAR.finditer(page.text, reviewed.end()):
        if match["due"] <= reviewed["year"]:
            params = {"quote": match["at"], "why": f"前面已经回顾了{reviewed['year']}年"}
            yield Hit(*match.span("at"), params)


def _is_months_overdue(
    due: re.Match[str], reference: re.Match[str], event: re.Match[str] | None
) -> bool:
    """Return whether a same-year deadline is long past: January, in a text from December."""
    if reference is not event or due["due"] != reference["year"]:
        return False
    now, then = _MONTH.search(reference[0]), _MONTH.search(due[0], due.start("at") - due.start())
    return bool(now and then and int(now[1]) - int(then[1]) >= _MIN_MONTHS_OVERDUE)


RULE = Rule(
    code="Y114",
    kind="wrong_year",
    name="期限已经过了",
    level=Level.WARNING,
    message="“{quote}”早已过去：{why}",
    why="去年的稿子改成今年的，结尾的期限和打算最容易漏改。",
    authority="《党政机关公文处理工作条例》第十九条、第二十条（起草和审核的要求）",
    check=check,
    bad=(
        "某镇人大2025年第三季度工作情况\n7月召开人代会。\n2024年10月至12月，将组织代表述职。",
        "测评结果\n2025年12月18日，镇人大对站所进行测评。\n各单位应于2025年1月底前报送整改措施。",
        "关于灌溉情况的视察报告\n镇人民政府：\n2024年5月14日，主席团组织代表看了7个村。\n以上意见，请认真研究，并于2023年6月底前报告处理情况。",
        "2023年度述职报告\n全年开会7次。\n2022年，我打算做好两件事。",
    ),
    good=(
        "关于灌溉情况的视察报告\n镇人民政府：\n2024年5月14日，主席团组织代表看了7个村。\n以上意见，请认真研究，并于2024年6月底前报告处理情况。",
        "2023年度述职报告\n全年开会7次。\n2024年，我打算做好两件事。",
    ),
)

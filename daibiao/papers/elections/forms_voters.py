"""Build the forms for voters: registration, roll, cards, eligibility, proxies, mobile boxes."""

from collections.abc import Sequence

from daibiao.lib.date_text import format_month_day
from daibiao.papers.elections.blocks import (
    BLANK,
    LAW,
    day,
    days,
    full_width_row,
    headings,
    label_value_row,
)
from daibiao.papers.elections.template import PaperContext
from daibiao.records.elections.models import Contest, Proxy
from daibiao.text.documents.paper import Paper, body, line
from daibiao.text.documents.printed_form import FormCell, FormRow, PrintedForm, stretch_to_page
from daibiao.text.documents.printed_register import PrintedColumn
from daibiao.text.documents.printed_register import PrintedRegister as Roll

EMPTY_LINES = 25
CARDS_PER_PAGE = 8
CARD_LINES = 6
REGISTRATION_SIGNATURES = ("登记员：", "登记人：", "　　年　　月　　日")


def build_registration_forms(context: PaperContext) -> tuple[PrintedForm, ...]:
    """Return a voter registration form for each district, to be filled in by hand."""
    return tuple(stretch_to_page(_registration(context, contest)) for contest in context.contests)


def _registration(context: PaperContext, contest: Contest) -> PrintedForm:
    return PrintedForm(
        title="选民登记表",
        under=(f"{context.congress}代表选举", str(contest)),
        rows=(
            label_value_row(("姓名", ""), ("性别", ""), ("民族", "")),
            label_value_row(("出生日期", ""), ("选民号", ""), ("电话", "")),
            full_width_row("身份证号", ""),
            full_width_row("户籍所在地", "", 2),
            full_width_row("现居住地", "", 2),
            full_width_row("登记依据", "□户籍　□单位　□居住证明　□居住证　□原籍登记"),
            full_width_row("资格证明", "开具单位：　　　　　　　　　　　　收到日期："),
            full_width_row("是否外出", "□在本地　□外出，联系方式："),
            full_width_row("投票方式", "□到现场　□流动票箱　□委托投票"),
            full_width_row("登记意见", "□列入名单　□暂不登记　□不列入", 2),
            full_width_row("备注", "", 3),
        ),
        signs=REGISTRATION_SIGNATURES,
    )


def build_voter_roll(context: PaperContext) -> Roll:
    """Return the voter roll, which voters sign when they collect a ballot."""
    has_district_column = context.contest is None
    voter_headings = ("选民号", "姓名", "性别", "村民小组", "领票人签名", "代投人签名", "备注")
    heads = ("选区", *voter_headings) if has_district_column else voter_headings
    rows = [
        (str(contest), *cells) if has_district_column else tuple(cells)
        for contest in context.contests
        for cells in _roll_rows(context, contest)
    ]
    return Roll(
        title="选民名册",
        lines=(
            f"{context.congress}代表选举　{context.contest or ''}".strip(),
            f"选举日：{days(*context.voting_days)}",
        ),
        columns=tuple(PrintedColumn(heading=head, is_key=head == "选民号") for head in heads),
        rows=tuple(rows),
        signed=("监票人：", "发票人：", "日期："),
    )


def _roll_rows(context: PaperContext, contest: Contest) -> Sequence[tuple[str, ...]]:
    empty = [("",) * 7 for _ in range(EMPTY_LINES)]
    if not context.records.has_names:
        return empty
    listed = context.records.voters_of(contest)
    rows = [
        (str(voter.number or ""), voter.name, voter.get_sex_display(), voter.group, "", "", "")
        for voter in listed
    ]
    return rows or empty


def build_voter_cards(context: PaperContext) -> tuple[PrintedForm, ...]:
    """Return voter cards, eight per page for cutting; blank if no names are stored."""
    texts = [text for contest in context.contests for text in _card_texts(context, contest)]
    starts = range(0, len(texts), CARDS_PER_PAGE)
    return tuple(_page_of_cards(context, texts[start : start + CARDS_PER_PAGE]) for start in starts)


def _card_texts(context: PaperContext, contest: Contest) -> list[str]:
    tail = f"投票日期：{days(*context.voting_days)}\n{context.committee}（盖章）"
    blank = f"{contest}　　　第　　　　号\n姓名：　　　　　　性别：\n{tail}"
    if not context.records.has_names:
        return [blank] * CARDS_PER_PAGE
    listed = context.records.voters_of(contest)
    return [
        f"{contest}　　　第{voter.number or '　　'}号\n"
        f"姓名：{voter.name}　　性别：{voter.get_sex_display()}\n{tail}"
        for voter in listed
    ] or [blank] * CARDS_PER_PAGE


def _page_of_cards(context: PaperContext, texts: list[str]) -> PrintedForm:
    """Return a page of voter cards, two to a row, each with a title above its text."""
    padded = [*texts, *[""] * (len(texts) % 2)]
    rows = []
    for start in range(0, len(padded), 2):
        pair = padded[start : start + 2]
        heads = (
            FormCell("选　民　证" if text else "", 12, is_label=True, size=16.0) for text in pair
        )
        rows += [
            FormRow(tuple(heads), 2),
            FormRow(tuple(FormCell(w, 12, size=12.0) for w in pair), CARD_LINES),
        ]
    return PrintedForm(
        title=f"{context.congress}代表选举",
        under=("沿线裁开", "凭证领取选票，不得转让、涂改"),
        rows=tuple(rows),
    )


def build_eligibility_proof(context: PaperContext) -> Paper:
    """Return a blank certificate of eligibility, for a voter who votes where they now live."""
    return Paper(
        title=line("选民资格证明"),
        blocks=(
            body(
                f"兹证明{BLANK}（{BLANK}年出生，性别＿＿），户籍在本选区，具有选民资格，"
                f"未在本选区参加{context.congress}代表选举的选民登记。"
            ),
            body(f"本人现居住在{BLANK}{BLANK}{BLANK}，同意其在现居住地的选区登记并参加选举。"),
            body("本证明只用于本次选举的选民登记。"),
        ),
        issuer=line(context.committee),
        issued_on=line("　　　　年　　月　　日"),
        is_sealed=True,
    )


def build_objection_decisions(context: PaperContext) -> tuple[PrintedForm, ...]:
    """Return a form for each decided objection to the voter list, or one blank form."""
    decided = [objection for objection in context.records.objections if objection.decision]
    rows = [
        (
            objection.objector,
            format_month_day(objection.received_on),
            objection.about,
            objection.content,
            objection.get_decision_display(),
            day(objection.decided_on),
        )
        for objection in decided
    ] or [("", "", "", "", "", day(None))]
    return tuple(stretch_to_page(_decision(context, *cells)) for cells in rows)


def _decision(context: PaperContext, *cells: str) -> PrintedForm:
    objector, received, about, content, decided, on = cells
    return PrintedForm(
        title="选民名单申诉处理决定",
        under=(context.committee, on),
        rows=(
            label_value_row(("申诉人", objector), ("收到日期", received)),
            full_width_row("涉及选民", about),
            full_width_row("申诉内容", content, 6),
            full_width_row("处理决定", decided, 4),
            full_width_row("理由", "", 5),
            full_width_row(
                "救济",
                "不服本决定的，可以在选举日的五日以前向人民法院起诉（选举法第二十九条）。",
                2,
            ),
        ),
        signs=(f"{context.committee}（盖章）", "申诉人签收：", "　　年　　月　　日"),
    )


def build_proxy_forms(context: PaperContext) -> tuple[PrintedForm, ...]:
    """Return a proxy authorisation form for each recorded proxy, and a blank one."""
    entered = [
        (contest, proxy)
        for contest in context.contests
        for proxy in context.records.proxies.get(contest.pk, [])
    ]
    forms = [_proxy(context, str(contest), proxy) for contest, proxy in entered]
    return tuple(map(stretch_to_page, (*forms, _proxy(context, str(context.contest or ""), None))))


def _proxy(context: PaperContext, district: str, proxy: Proxy | None) -> PrintedForm:
    names = (proxy.name, f"{proxy.number}号", proxy.reason) if proxy else ("", "", "")
    others = (proxy.proxy_name, f"{proxy.proxy_number}号") if proxy else ("", "")
    approved = (
        f"同意。{proxy.approved_by}　{day(proxy.approved_on)}"
        if proxy and proxy.approved_on
        else ""
    )
    return PrintedForm(
        title="委托投票书",
        under=(f"{context.congress}代表选举", district),
        rows=(
            label_value_row(("委托人", names[0]), ("选民号", names[1])),
            full_width_row("委托原因", names[2], 2),
            label_value_row(("受委托人", others[0]), ("选民号", others[1])),
            full_width_row(
                "委托事项",
                f"本人在{days(*context.voting_days)}不能到场投票，委托上列选民按照本人的意愿代为投票。",
                3,
            ),
            full_width_row("选委会意见", approved, 3),
            full_width_row(
                "说明", "每一选民接受的委托不得超过三人，不得转委托（选举法第四十二条）。", 2
            ),
        ),
        signs=("委托人签名：", "受委托人签名：", "　　年　　月　　日"),
    )


def build_mobile_box_forms(context: PaperContext) -> tuple[PrintedForm, ...]:
    """Return a log form for each mobile ballot box's visits, or one blank form."""
    boxes = [
        (str(contest), station.place, station.scrutineers)
        for contest in context.contests
        for station in context.records.stations_of(contest)
        if station.kind == "mobile"
    ] or [(str(context.contest or ""), "", "")]
    return tuple(stretch_to_page(_mobile_box_form(context, *cells)) for cells in boxes)


def _mobile_box_form(
    context: PaperContext, district: str, route: str, scrutineers: str
) -> PrintedForm:
    heads = (
        ("序号", 2),
        ("选民号", 3),
        ("姓名", 4),
        ("投票地点", 6),
        ("领票人签名", 5),
        ("备注", 4),
    )
    lines = tuple(
        FormRow(
            tuple(
                FormCell(str(number) if index == 0 else "", width)
                for index, (_, width) in enumerate(heads)
            )
        )
        for number in range(1, EMPTY_LINES + 1)
    )
    return PrintedForm(
        title="流动票箱登记册",
        under=(f"{context.congress}代表选举", district),
        rows=(
            full_width_row("路线", route),
            full_width_row("监票人", scrutineers),
            headings(*heads),
            *lines,
        ),
        signs=("监票人签名：", "领出选票　　张，收回　　张"),
    )


def build_voting_rules(context: PaperContext) -> Paper:
    """Return the voting rules (投票办法), which are read out before voting begins."""
    rules = (
        f"根据{LAW}，制定本办法。",
        "本次投票由选举委员会主持，采用无记名投票的方式，设有秘密写票处。",
        "监票人、计票人由选民推选。候选人的近亲属不得担任监票人、计票人。",
        "选民对候选人可以投赞成票，可以投反对票，可以另选其他任何选民，也可以弃权。",
        "同意的在候选人姓名旁的空格内画“○”，不同意的画“×”，弃权的不画。",
        "另选他人的，在“另选他人”栏写上姓名并画“○”。",
        "每张选票所选的人数，等于或者少于应选名额的有效，多于应选名额的作废。",
        "书写模糊的部分无法辨认的，该部分无效，其余部分有效。同一姓名写两次的，按一票计算。",
        "文盲或者因残疾不能写选票的，可以委托信任的人代写。代写不是代投。",
        "选区全体选民过半数参加投票，选举有效。收回的选票等于或者少于发出的选票，选举有效。",
        "候选人获得参加投票的选民过半数的选票，始得当选。",
        "流动票箱在投票结束后送回，与其他票箱一起开箱计票。",
    )
    return Paper(
        title=line(f"{context.congress}代表选举投票办法"),
        blocks=tuple(body(f"{number}.{rule}") for number, rule in enumerate(rules, start=1)),
        issuer=line(context.committee),
        issued_on=line(day(context.on)),
    )

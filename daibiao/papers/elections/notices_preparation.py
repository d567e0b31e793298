"""Build election notices 1 to 5, from the election committee to the list of voters."""

from collections.abc import Iterator
from datetime import timedelta

from daibiao.lib.date_text import format_month_day
from daibiao.papers.elections.blocks import (
    LAW,
    day,
    days,
    notice,
    placeholder,
    table,
    text_or_placeholder,
)
from daibiao.papers.elections.template import PaperContext
from daibiao.records.elections.models import Contest, Objection
from daibiao.records.elections.rules.days import latest_birth, objections_until
from daibiao.text.documents.paper import Block, Paper, Run, body

NAMES_PER_ROW = 5
BRING = {
    "凭选民证": "请选民凭选民证领取选票。",
    "凭选民证或者身份证": "请选民凭选民证或者居民身份证领取选票。",
}
OUTSIDE_STAFF_WORDING = {
    "参加": "参加",
    "可以不参加": "可以不参加",
    "不参加": "不参加",
    "协商同意的参加": "经选举委员会协商同意的，参加",
}


def build_committee_notice(context: PaperContext) -> Paper:
    members = [member for member in context.records.committee if member.left_on is None]
    document = next(
        (member.document for member in members if member.document), context.election.decision
    )
    county = f"{context.county}人大常委会"
    election = context.election
    return notice(
        context,
        "关于选举委员会组成人员的公告",
        (
            body(
                f"根据{LAW}第九条、第十条的规定，经{county}任命（",
                Run(document) if document else placeholder("任命文件"),
                f"），{context.committee}由下列人员组成，主持{context.congress}代表的选举工作：",
            ),
            table(
                ("职务", "姓名"), [(member.get_post_display(), member.name) for member in members]
            )
            if members
            else body(placeholder("（成员名单）")),
            body(
                "办公地点：",
                text_or_placeholder(election.office, "办公地点"),
                "；联系电话：",
                text_or_placeholder(election.office_phone, "办公电话"),
                "。",
            ),
        ),
    )


def build_districts_notice(context: PaperContext) -> Paper:
    contests = context.records.contests
    rows = [(contest, describe_area(contest), contest.seats) for contest in contests]
    total = sum(contest.seats for contest in contests)
    return notice(
        context,
        "关于选区划分和代表名额分配的公告",
        (
            body(
                f"根据{LAW}第二十五条、第二十六条的规定，选举{context.congress}代表共划分"
                f"{len(contests)}个选区，应选代表{total}名。选区范围和名额如下："
            ),
            table(("选区", "选区范围", "应选名额"), [*rows, ("合计", "", total)]),
        ),
    )


def describe_area(contest: Contest) -> str:
    names = [village.name for village in contest.villages.all()]
    return "、".join([*names, *([contest.units] if contest.units else [])]) or contest.name


def build_election_day_notice(context: PaperContext) -> Paper:
    election = context.election
    begins = text_or_placeholder(
        day(election.registered_from) if election.registered_from else "", "开始日期"
    )
    ends = text_or_placeholder(
        day(election.registered_until) if election.registered_until else "", "截止日期"
    )
    born = latest_birth(election.day)
    return notice(
        context,
        "关于选举日和选民登记的公告",
        (
            body(
                f"{context.congress}代表的选举日定为{days(*context.voting_days)}。"
                "现将选民登记事项公告如下："
            ),
            body("一、登记时间：", begins, "至", ends, "。"),
            body("二、登记地点：", text_or_placeholder(election.registered_at, "登记地点"), "。"),
            body(
                f"三、{day(born)}以前（含当日）出生、没有被剥夺政治权利的中华人民共和国公民，都有选举权"
                "和被选举权。"
            ),
            body(
                "四、上次选举已经登记的选民不再重新登记。新满十八周岁的、迁入本选区的、恢复政治权利的，"
                "应当办理登记；迁出、死亡的，请家属告知登记站。"
            ),
            body(
                "五、户籍在外地、现居住在本选区的，登记时请带居民身份证和户籍所在地选区开具的选民资格证明。"
            ),
            *_outside_staff_clause(context),
        ),
    )


def _outside_staff_clause(context: PaperContext) -> Iterator[Block]:
    """Yield the province's rule, if any, for staff of units led from above the county.

    It does not apply to county elections.
    """
    decided = OUTSIDE_STAFF_WORDING.get(context.decided("election.outside_staff"))
    if decided and not context.is_of_the_county:
        place_kind = context.kind
        yield body(
            f"六、驻{place_kind}单位中不属于县级以下人民政府领导的，其职工{decided}本{place_kind}代表的选举。"
        )


def build_voter_list_notice(context: PaperContext) -> Paper:
    """Return the voter list notice: names if the town stores them, otherwise counts."""
    until = objections_until(context.on)
    return notice(
        context,
        "关于公布选民名单的公告",
        (
            body(
                f"{context.congress}代表选举的选民登记已经结束，依照{LAW}第二十八条的规定，"
                "现将选民名单予以公布。"
            ),
            *_voter_list_blocks(context),
            body(
                f"对选民名单有不同意见的，请在{format_month_day(until)}以前向{context.committee}提出，"
                "三日内答复。对处理决定不服的，可以在选举日的五日以前向人民法院起诉。"
            ),
            *_late_registration_clause(context),
            body(BRING.get(context.decided("election.card_needed"), "选民证由选区工作组发放。")),
        ),
    )


def _late_registration_clause(context: PaperContext) -> Iterator[Block]:
    """Yield the deadline for adding omitted voters, if the province sets one."""
    days_before = context.records.number("election.late_days")
    if days_before is not None:
        until = context.election.day - timedelta(days=days_before)
        yield body(f"漏登的选民，可以在{format_month_day(until)}以前申请补登。")


def _voter_list_blocks(context: PaperContext) -> Iterator[Block]:
    """Yield the names, or only counts if each district posts its own list beside the notice."""
    if context.records.has_names:
        for contest in context.contests:
            yield from _district_voter_blocks(context, contest)
        return
    yield body("各选区选民人数如下，名单张贴在选区内：")
    numbers = [contest.listed or 0 for contest in context.contests]
    rows = list(zip(context.contests, numbers, strict=True))
    yield table(("选区", "选民人数"), [*rows, *([("合计", sum(numbers))] if len(rows) > 1 else [])])


def _district_voter_blocks(context: PaperContext, contest: Contest) -> Iterator[Block]:
    rows = context.records.voters_of(contest)
    names = [f"{voter.name}（{voter.get_sex_display()}）" for voter in rows]
    yield body(f"{contest}选民{len(names)}人，名单如下：")
    starts = range(0, len(names), NAMES_PER_ROW)
    yield table(
        ("姓名（性别）",) * NAMES_PER_ROW,
        [names[start : start + NAMES_PER_ROW] for start in starts],
    )


def list_changes(context: PaperContext) -> Paper:
    """Return the notice of who was added, struck off or corrected; it never gives reasons."""
    decided = [
        objection
        for objection in context.records.objections
        if objection.decided_on and objection.about
    ]
    sentences = [
        body(f"{label}：{'、'.join(names)}。")
        for code, label in (("added", "补登"), ("struck", "除名"), ("corrected", "更正"))
        if (names := _names_by_decision(decided, code))
    ]
    rows = [
        (contest, contest.listed or "", contest.on_the_day or "")
        for contest in context.records.contests
    ]
    return notice(
        context,
        "关于补正选民名单的公告",
        (
            body("选民名单公布以后，经核实，对名单补正如下："),
            *(sentences or [body(placeholder("（补登、除名、更正的选民姓名）"))]),
            body("补正以后各选区选民人数："),
            table(("选区", "原公布人数", "补正后人数"), rows),
        ),
    )


def _names_by_decision(objections: list[Objection], code: str) -> list[str]:
    return [objection.about for objection in objections if objection.decision == code]

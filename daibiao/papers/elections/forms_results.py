"""Build the documents that follow a vote: letters, certificates, reports and statistics."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import replace

from daibiao.papers.elections.blocks import (
    BLANK,
    LAW,
    day,
    days,
    heading,
    table,
    text_or_placeholder,
)
from daibiao.papers.elections.template import PaperContext
from daibiao.records.elections.models.candidates import Opinion
from daibiao.records.elections.records import ElectionRecords
from daibiao.records.elections.seating import confirmed_winners
from daibiao.records.elections.statistics import (
    ElectionStatistics,
    compute_statistics,
    describe_composition,
    share,
    sum_statistics,
)
from daibiao.text.documents.paper import Paper, body, line
from daibiao.text.documents.printed_register import PrintedColumn
from daibiao.text.documents.printed_register import PrintedRegister as Roll

STATISTICS_COLUMNS: tuple[tuple[str, str], ...] = (
    ("选民", "voters"),
    ("新满18岁", "came_of_age"),
    ("参加投票", "took_part"),
    ("委托投票", "by_proxy"),
    ("流动票箱", "in_mobile_boxes"),
    ("初步候选", "first_candidates"),
    ("正式候选", "final_candidates"),
    ("应选", "seats"),
    ("当选", "elected"),
    ("缺额", "vacant"),
    ("连任", "re_elected"),
    ("妇女", "women"),
    ("基层", "grassroots"),
    ("党员", "party_members"),
    ("少数民族", "minorities"),
    ("35岁以下", "young"),
)


def _join_papers(pages: Sequence[Paper]) -> Paper:
    return replace(pages[0], annexes=tuple(pages[1:]))


def build_winner_letters(context: PaperContext) -> Paper:
    """Return a 当选通知书 for each elected deputy, in one paper; a blank one if there are none."""
    elected = [
        (str(c), str(candidate))
        for c in context.contests
        for candidate in context.records.elected(c)
    ]
    return _join_papers([_letter(context, *pair) for pair in elected or [("第＿＿选区", BLANK)]])


def _letter(context: PaperContext, district: str, name: str) -> Paper:
    return Paper(
        title=line("当选通知书"),
        addressee=line(f"{name}同志："),
        blocks=(
            body(
                f"您已由{district}选民选举为{context.congress}代表。代表资格经代表资格审查委员会"
                f"审查、{context.confirmer}确认并公布名单后，依法履行代表职责。"
            ),
            body(f"请把代表登记表和照片交{context.kind}人大办公室。"),
            body("特此通知。"),
        ),
        issuer=line(context.committee),
        issued_on=line(day(context.on)),
        is_sealed=True,
    )


def build_certificates(context: PaperContext) -> Paper:
    """Return a certificate of election for each confirmed winner; a blank one if there is none."""
    records = context.records
    rows = [
        (str(contest), str(candidate), day(records.credentials[candidate.pk].confirmed_on))
        for contest, candidate in confirmed_winners(records)
        if contest in context.contests
    ]
    return _join_papers(
        [
            Paper(
                is_certificate=True,
                title=line("代表当选证书"),
                addressee=line(f"{name}同志："),
                blocks=(
                    body(f"您在{district}依法当选为{context.congress}代表，代表资格经确认有效。"),
                    body("特发此证。"),
                ),
                issuer=line(context.presidium),
                issued_on=line(on),
                is_sealed=True,
            )
            for district, name, on in rows or [("第＿＿选区", BLANK, day(None))]
        ]
    )


def build_credentials_report(context: PaperContext) -> Paper:
    """Return the credentials committee's report to the presidium (Election Law, article 47)."""
    records = context.records
    elected = [
        (contest, candidate, records.credentials.get(candidate.pk))
        for contest, candidate in records.every_elected
    ]
    rows = [
        (contest, candidate, checked.get_opinion_display() if checked else "")
        for contest, candidate, checked in elected
    ]
    seats = sum(contest.seats for contest in records.contests)
    valid = sum(
        checked is not None and checked.opinion == Opinion.VALID for _, _, checked in elected
    )
    others = [
        body(f"{contest}{candidate}：{checked.get_opinion_display()}。{checked.why}")
        for contest, candidate, checked in elected
        if checked and checked.opinion and checked.opinion != Opinion.VALID
    ]
    days = [checked.reported_on for _, _, checked in elected if checked and checked.reported_on]
    return Paper(
        title=line(f"关于{context.congress}代表资格的审查报告"),
        addressee=line(f"{context.presidium}："),
        blocks=(
            body(
                f"{context.congress}代表选举，应选代表{seats}名，"
                f"当选{len(elected)}名。代表资格审查委员会依照{LAW}第四十七条的规定，对当选代表是否符合"
                "宪法、法律规定的代表的基本条件，选举是否符合法律规定的程序，以及是否存在破坏选举和其他"
                "当选无效的违法行为进行了审查。经审查，",
                text_or_placeholder(f"{valid}名代表的当选有效" if valid else "", "审查意见"),
                "。",
            ),
            *others,
            table(("选区", "姓名", "审查意见"), rows),
            body("以上报告，请予审议。"),
        ),
        issuer=line(f"{context.town}人民代表大会代表资格审查委员会"),
        issued_on=line(day(max(days, default=context.on))),
    )


def statistics(context: PaperContext) -> Roll:
    """Return the election's statistics as a table with a row for each district and a total."""
    by_district = compute_statistics(context.records)
    rows = [
        _statistics_row(str(contest), by_district[contest.pk])
        for contest in context.records.contests
    ]
    total = sum_statistics(by_district.values())
    columns = (
        PrintedColumn(heading="选区", is_key=True),
        *(PrintedColumn(heading=label, is_number=True) for label, _ in STATISTICS_COLUMNS),
        PrintedColumn(heading="参选率", is_number=True),
    )
    return Roll(
        title="换届选举统计表",
        lines=(f"填报单位：{context.town}", f"选举日：{day(context.election.day)}"),
        columns=columns,
        rows=(*rows, _statistics_row("合计", total)),
    )


def _statistics_row(name: str, statistics: ElectionStatistics) -> tuple[str, ...]:
    rate = f"{statistics.turnout}%" if statistics.turnout is not None else ""
    numbers = [getattr(statistics, field) for _, field in STATISTICS_COLUMNS]
    return (name, *("" if number is None else str(number) for number in numbers), rate)


def build_summary_report(context: PaperContext) -> Paper:
    """Return the election's summary report, with gaps for methods and lessons."""
    records, numbers = (
        context.records,
        sum_statistics(compute_statistics(context.records).values()),
    )
    rate = f"，参选率{numbers.turnout}%" if numbers.turnout is not None else ""
    further = (
        f"{numbers.further_elections}个选区进行了另行选举。" if numbers.further_elections else ""
    )
    if numbers.pre_elections:
        pre_turnout = numbers.pre_turnout
        share_of_voters = f"，参加预选的选民占{pre_turnout}%" if pre_turnout is not None else ""
        further = f"{numbers.pre_elections}个选区进行了预选{share_of_voters}。{further}"
    vacant = f"，缺额{numbers.vacant}名" if numbers.vacant else ""
    if numbers.invalid:
        vacant += f"，经审查当选无效{numbers.invalid}名"
    return Paper(
        title=line(f"{context.congress}代表选举工作总结"),
        blocks=(
            body(
                f"{context.congress}代表选举于{days(*context.voting_days)}举行。"
                "在县人大常委会领导下，",
                text_or_placeholder(
                    "选举工作已经完成" if records.completed_on else "", "有的选区还没有完成选举"
                ),
                "，现总结如下。",
            ),
            heading("一、基本情况"),
            body(
                f"全{context.kind}划分{numbers.districts}个选区，登记选民{numbers.voters}人"
                f"{_describe_voter_change(records, numbers)}{_describe_new_adults(numbers)}，"
                f"参加投票{numbers.took_part}人{rate}。"
                f"委托投票{numbers.by_proxy}人{_describe_proxy_share(numbers)}，流动票箱投票"
                f"{numbers.in_mobile_boxes}人。{_describe_objections(records)}"
            ),
            body(
                f"共推荐初步候选人{numbers.first_candidates}名，其中政党推荐{numbers.by_parties}名、人民团体推荐"
                f"{numbers.by_organisations}名、选民联名推荐{numbers.by_voters}名；确定正式候选人"
                f"{numbers.final_candidates}名。{further}"
            ),
            heading("二、代表结构"),
            body(
                f"应选代表{numbers.seats}名，当选{numbers.elected}名{vacant}。其中：{describe_composition(numbers)}。"
            ),
            heading("三、主要做法"),
            body(text_or_placeholder("", "由选举委员会填写")),
            heading("四、存在问题和建议"),
            body(text_or_placeholder("", "由选举委员会填写")),
        ),
        issuer=line(context.committee),
        issued_on=line(day(context.on)),
    )


def _describe_voter_change(records: ElectionRecords, numbers: ElectionStatistics) -> str:
    """Compare the voters with the previous election; "" if unknown or unchanged."""
    before = records.voters_before
    if before is None or before == numbers.voters:
        return ""
    change = numbers.voters - before
    return f"，比上届{'增加' if change > 0 else '减少'}{abs(change)}人"


def _describe_new_adults(numbers: ElectionStatistics) -> str:
    return f"，其中新满18周岁{numbers.came_of_age}人" if numbers.came_of_age else ""


def _describe_proxy_share(numbers: ElectionStatistics) -> str:
    part = share(numbers.by_proxy, numbers.took_part) if numbers.by_proxy else None
    return f"，占参加投票的{part}%" if part is not None else ""


def _describe_objections(records: ElectionRecords) -> str:
    if not records.objections:
        return "没有收到对选民名单的申诉。"
    decided = Counter(
        objection.get_decision_display() for objection in records.objections if objection.decision
    )
    parts = "、".join(f"{label}{number}件" for label, number in decided.items())
    return f"受理对选民名单的申诉{len(records.objections)}件{f'（{parts}）' if parts else ''}。"

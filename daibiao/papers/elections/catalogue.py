"""List all notices and forms of an election, in the order in which they are needed."""

from daibiao.papers.elections import (
    forms_results,
    forms_voters,
    forms_voting,
    notices_candidates,
    notices_preparation,
    notices_results,
)
from daibiao.papers.elections.template import PaperScope, PaperTemplate
from daibiao.records.elections.models.elections import Issuer

DISTRICT = PaperScope.DISTRICT
PRESIDIUM = Issuer.PRESIDIUM
SESSION_NOTICE = "congress"  # it is issued with the papers of the first session


def notice(number: int, code: str, name: str, **options: object) -> PaperTemplate:
    return PaperTemplate(
        code=code,
        number=number,
        name=name,
        is_notice=True,
        is_text=True,
        **options,  # type: ignore[arg-type]
    )


def form(number: int, code: str, name: str, **options: object) -> PaperTemplate:
    return PaperTemplate(code=code, number=number, name=name, **options)  # type: ignore[arg-type]


NOTICES = (
    notice(1, "committee", "选举委员会组成公告", make=notices_preparation.build_committee_notice),
    notice(
        2, "districts", "选区划分和名额分配公告", make=notices_preparation.build_districts_notice
    ),
    notice(3, "day", "选举日和选民登记公告", make=notices_preparation.build_election_day_notice),
    notice(
        4, "list", "选民名单公告", make=notices_preparation.build_voter_list_notice, scope=DISTRICT
    ),
    notice(5, "list_changes", "补正选民名单公告", make=notices_preparation.list_changes),
    notice(
        6,
        "first",
        "代表候选人名单公告",
        make=notices_candidates.build_nominees_notice,
        scope=DISTRICT,
    ),
    notice(7, "pre_election", "预选公告", make=notices_candidates.build_pre_election_notice),
    notice(
        8,
        "final",
        "正式代表候选人名单公告",
        make=notices_candidates.build_candidates_notice,
        scope=DISTRICT,
    ),
    notice(
        9,
        "places",
        "投票时间地点公告",
        make=notices_candidates.build_polling_places_notice,
        scope=DISTRICT,
    ),
    notice(10, "result", "选举结果公告", make=notices_results.result, scope=DISTRICT),
    notice(
        11,
        "credentials",
        "代表名单公告",
        make=notices_results.build_deputies_notice,
        issuer=PRESIDIUM,
    ),
    notice(
        12,
        "convening",
        "召开第一次会议公告",
        make=notices_results.build_session_notice,
        issuer=PRESIDIUM,
    ),
    notice(
        13,
        SESSION_NOTICE,
        "大会公告",
        make=notices_results.build_session_results_notice,
        issuer=PRESIDIUM,
    ),
)
FORMS = (
    form(
        1, "registration", "选民登记表", make=forms_voters.build_registration_forms, scope=DISTRICT
    ),
    form(2, "roll", "选民名册", make=forms_voters.build_voter_roll, scope=DISTRICT),
    form(3, "cards", "选民证", make=forms_voters.build_voter_cards, scope=DISTRICT),
    form(4, "proof", "选民资格证明", make=forms_voters.build_eligibility_proof, is_text=True),
    form(5, "decision", "申诉处理决定", make=forms_voters.build_objection_decisions),
    form(
        6,
        "recommendation",
        "候选人推荐表",
        make=forms_voting.build_recommendation_forms,
        scope=DISTRICT,
    ),
    form(7, "facts", "候选人情况表", make=forms_voting.build_candidate_forms, scope=DISTRICT),
    form(8, "proxy", "委托投票书", make=forms_voters.build_proxy_forms, scope=DISTRICT),
    form(9, "mobile", "流动票箱登记册", make=forms_voters.build_mobile_box_forms, scope=DISTRICT),
    form(10, "ballot", "选票", make=forms_voting.ballots, scope=DISTRICT),
    form(11, "method", "投票办法", make=forms_voters.build_voting_rules, is_text=True),
    form(12, "count", "计票单", make=forms_voting.build_count_sheets, scope=DISTRICT),
    form(13, "report", "选举结果报告单", make=forms_voting.build_result_reports, scope=DISTRICT),
    form(14, "letter", "当选通知书", make=forms_results.build_winner_letters, scope=DISTRICT),
    form(
        15, "examination", "资格审查报告", make=forms_results.build_credentials_report, is_text=True
    ),
    form(16, "statistics", "换届选举统计表", make=forms_results.statistics),
    form(17, "summary", "选举工作总结", make=forms_results.build_summary_report, is_text=True),
    form(
        18, "script", "主持词", make=forms_voting.build_chair_script, scope=DISTRICT, is_text=True
    ),
    form(19, "certificate", "当选证书", make=forms_results.build_certificates, scope=DISTRICT),
)
TEMPLATES = (*NOTICES, *FORMS)
BY_CODE = {template.code: template for template in TEMPLATES}

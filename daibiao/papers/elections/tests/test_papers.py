"""Every notice and form, from one election, as Word and PDF."""

import json
from datetime import date
from io import BytesIO

import docx
import pytest

from daibiao.core.registers.actions import save
from daibiao.papers.elections.blocks import heading, table
from daibiao.papers.elections.catalogue import FORMS, NOTICES, TEMPLATES
from daibiao.papers.elections.output import (
    PDF,
    WORD,
    find_changed_blocks,
    rebuild_published_notice,
    serialize_notice,
    with_correction,
    write,
)
from daibiao.papers.elections.template import PaperContext
from daibiao.records.elections.models import Candidate, Contest, Done, Voter
from daibiao.records.elections.records import ElectionRecords
from daibiao.text.documents.paper import Paper, body, line, text_of
from tests.support.builders import OPERATOR, a_township
from tests.support.election import a_first_round, an_election, counted, declared

pytestmark = pytest.mark.django_db
ON = date(2027, 1, 21)


def words_of(data: bytes) -> str:
    document = docx.Document(BytesIO(data))
    cells = [cell.text for table in document.tables for row in table.rows for cell in row.cells]
    return "\n".join([*(paragraph.text for paragraph in document.paragraphs), *cells])


def two_voters(contest: Contest) -> list[str]:
    """One listed and one left out; what no paper says of them."""
    own = {"election": contest.election, "contest": contest}
    listed = Voter(**own, name="赵六", phone="13700001234", id_number="622701196805120017")
    hidden = Voter(**own, name="王五", phone="13900001234", id_number="622701197805120011")
    hidden.state, hidden.reason = "excluded", "deprived"
    for voter in (hidden, listed):
        save(row=voter, township=contest.election.township_id, by=OPERATOR)
    numbers = [number for voter in (listed, hidden) for number in (voter.phone, voter.id_number)]
    return [*numbers, hidden.name, hidden.get_reason_display()]


@pytest.mark.slow
def test_every_paper_is_written_with_names_as_on_the_identity_card() -> None:
    assert (len(NOTICES), len(FORMS)) == (13, 19)
    town = a_township()
    election = an_election(town)
    election.by_name = True
    save(row=election, township=town.pk, by=OPERATOR)
    rare = Candidate.objects.get(name="王建国")
    rare.name, rare.phone = "王䶮·阿不都", "13800001234"
    save(row=rare, township=town.pk, by=OPERATOR)
    secrets = [rare.phone, *two_voters(rare.contest)]
    poll = a_first_round(rare.contest)
    counted(poll, (1012, 88, 1096, 0), {"丁大山": 702, "王䶮·阿不都": 560, "李春梅": 533})
    declared(poll)
    records, texts = ElectionRecords(election), {}
    for template in TEMPLATES:
        made = template.make(PaperContext(records=records, on=ON, number=3))
        texts[template.code] = words_of(write(made, WORD))
        for closed in ("None", *secrets):
            assert closed not in texts[template.code], template.code
    assert "赵六" in texts["list"]
    for code in ("first", "final", "result", "ballot", "count", "report", "letter", "facts"):
        assert "王䶮·阿不都" in texts[code], code
    assert "参加投票1096人；发出选票1100张" in texts["result"]
    assert write(made, PDF).startswith(b"%PDF")


def test_the_notice_on_the_committee_cites_the_article_of_its_appointment() -> None:
    context = PaperContext(records=ElectionRecords(an_election(a_township())), on=ON, number=1)
    paper = NOTICES[0].make(context)
    assert isinstance(paper, Paper)
    assert "第九条、第十条的规定，经" in paper.blocks[0].text


def test_stored_notice_reports_differences_from_current_data() -> None:
    election = an_election(a_township())
    template = NOTICES[2]
    paper = template.make(PaperContext(records=ElectionRecords(election), on=ON, number=3))
    assert isinstance(paper, Paper)
    stored = json.loads(json.dumps(serialize_notice(paper)))
    again = rebuild_published_notice(stored, "青山镇选举委员会", 3, "2027年1月21日")
    assert [block.text for block in again.blocks] == [block.text for block in paper.blocks]
    election.day = date(2027, 1, 25)
    now = template.make(PaperContext(records=ElectionRecords(election), on=ON))
    assert isinstance(now, Paper)
    changed = find_changed_blocks(stored, serialize_notice(now))
    assert len(changed) == 2
    assert "2027年1月25日" in changed[0]
    assert find_changed_blocks(stored, stored) == []


def test_a_notice_published_again_says_what_it_corrects() -> None:
    def paper(winner: str) -> Paper:
        rows = [table(("姓名", "结果"), [(name, "当选")]) for name in ("丁大山", winner)]
        blocks = (heading("第1选区"), rows[0], heading("第2选区"), rows[1], body("特此公告。"))
        return Paper(title=line("公告"), blocks=blocks)

    eighth = Done(on=date(2026, 12, 29), number=8, words=serialize_notice(paper("赵铁柱")))
    corrected = with_correction(paper("孙桂花"), eighth)
    assert text_of(corrected.blocks[-2].runs) == (
        "本公告更正2026年12月29日第8号公告，有变动的是第2选区（原为：赵铁柱 当选）。以本公告为准。"
    )
    ninth = Done(on=eighth.on, number=9, words=serialize_notice(corrected))
    assert [with_correction(paper("孙桂花"), one) for one in (ninth, None)] == [paper("孙桂花")] * 2

"""A text is masked for whom it is meant: a letter for its unit, a pasted paper not at all."""

from datetime import date

import pytest

from daibiao.core.people.models import Identity, Role
from daibiao.core.registers.row_creation import record
from daibiao.papers.reports.drafts.parsing import parse_file
from daibiao.papers.reports.signing.approval import add_remark
from daibiao.papers.reports.tests.drafting import an_inspection, drafted
from daibiao.records.households.models import Household
from daibiao.records.matters.models import Opinion
from daibiao.records.supervision.models import FollowUp
from tests.support.builders import OPERATOR, a_village
from tests.support.file_texts import text_of
from tests.support.five_roles import Roles, read, submit

pytestmark = [pytest.mark.django_db, pytest.mark.today("2025-11-20"), pytest.mark.slow]
HEAD, SPEAKER, PHONE = "冉秀娥", "蒲守业", "13900000006"


@pytest.fixture
def roles() -> Roles:
    roles = Roles()
    town = roles.town
    record(row=Household(township=town, head=HEAD, village=a_village(town)), by=OPERATOR)
    values = {"speaker": SPEAKER, "phone": PHONE, "secret": True, "content": "渠没有修"}
    record(row=Opinion(township=town, received_on=date(2025, 3, 4), **values), by=OPERATOR)
    return roles


def test_a_unit_reads_the_household_of_its_item_and_never_a_confidential_speaker(
    roles: Roles,
) -> None:
    row = an_inspection(roles.town, "视察住房安全", date(2025, 3, 5))
    text, address = f"{SPEAKER}反映{HEAD}家的危房", f"/registers/inspections/{row.pk}/follow/"
    submit(roles.clerk, address, texts=text, unit=roles.handler.name)
    key = FollowUp.objects.get().pk
    letters = (
        roles.clerk.get(f"/follow-ups/{key}/letters/hand-over/docx/"),
        roles.unit.get(f"/unit/follow-ups/{key}/letters/reply/"),
    )
    pages = (read(roles.unit, page) for page in ("/unit/", f"/unit/items/follow-up/{key}/"))
    for seen in (*pages, *(text_of(letter.getvalue()) for letter in letters)):
        assert f"蒲**反映{HEAD}家的危房" in seen


def test_the_county_reads_no_remarks_and_gets_its_own_text_back(roles: Roles) -> None:
    report, county = drafted(roles.town), roles.county
    add_remark(report=report, paragraph=1, words="这一段太空", by=OPERATOR)
    assert "这一段太空" in read(roles.clerk, f"/report/{report.pk}/side/")
    assert "这一段太空" not in read(county, f"/report/{report.pk}/side/")
    assert county.get(f"/report/{report.pk}/read/").status_code == 403
    sent = {"source": "file", "text": f"全年接待{SPEAKER}（{PHONE}）等群众3人次。"}
    file = county.post("/report/new/", sent).getvalue()
    assert f"全年接待{SPEAKER}（" in parse_file(file, with_blanks=False).text


def test_sending_for_approval_names_the_reader_and_only_that_draft_waits(roles: Roles) -> None:
    sent, _ = drafted(roles.town), drafted(roles.town, "summary")
    ask = {"step": "asked", "version": sent.version}
    chair = Identity.objects.get(role=Role.PRESIDIUM)
    page = roles.clerk.post(f"/report/{sent.pk}/read/", ask, follow=True).text
    assert f"{chair.user}登录后" in page
    assert [
        one.title for one in roles.chair.get("/").context["decisions"] if one.verb == "审阅"
    ] == [sent.name]
    chair.delete()
    assert "开设账号" in roles.clerk.post(f"/report/{sent.pk}/read/", ask, follow=True).text

"""A paper that retells news items is compared with them in digits, days and what is done."""

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse

from daibiao.core.people.models import Role
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.tests.cited_town import answered, checked, problems
from tests.support.builders import a_county, a_township, an_account
from tests.support.news_items import take_in_news

pytestmark = [pytest.mark.django_db, pytest.mark.slow]

ITEMS = {
    "议事会.txt": (
        "凉亭里的商量\n赶集天车子乱停，是街上的老问题。"
        "10月21日，凉亭里的第4场议事会上，代表和商户商定了办法。"
        "村里承诺划出25个车位。此后，乱停车的现象显著改善。"
    ),
    "人代会.txt": (
        "镇第十九届人民代表大会第四次会议召开\n"
        "12月8日，镇第十九届人民代表大会第四次会议召开，实到代表15名。"
        "会议票决产生了6件2026年民生实事项目。会议收到代表建议14件。"
    ),
}


@pytest.fixture
def speech(client: Client) -> Report:
    """An empty speech whose request holds both items."""
    client.force_login(an_account(Role.CLERK, a_township(county=a_county())))
    files = [SimpleUploadedFile(name, text.encode()) for name, text in ITEMS.items()]
    client.post(reverse("paste"), {"files": files})
    take_in_news()
    client.post("/report/new/", {"source": "presidium", "span": "office", "about": "交流发言"})
    report = Report.objects.get()
    page = f"/report/{report.pk}/sheet/"
    waiting = [item.note.pk for item, *_ in client.get(page).context["items"] if not item.key]
    client.post(page, {"do": "clear", "news": waiting})
    return report


@pytest.mark.parametrize(
    "sentence",
    [
        "我就两项做法作个汇报。",
        "10月21日，代表和商户在凉亭里商定了停车的办法。［<凉亭>］",
        "去年10月21日，代表和商户在凉亭里商定了停车的办法。［<凉亭>］",
        "乱停车的现象明显改善。［<凉亭>］",
        "村里承诺划出25个车位。［<凉亭>］",
        "今年的民生实事项目共6件，已由镇人代会票决产生。［<票决产生了>］",
        "这两件事让我体会到，办法是村里想出来的。",
    ],
)
def test_a_true_sentence_draws_no_alarm(speech: Report, sentence: str) -> None:
    answered(speech, f"交流发言\n{sentence}")
    assert checked(speech, sentence.partition("。")[0])
    assert problems(speech) == []


@pytest.mark.parametrize(
    ("sentence", "shown"),
    [
        ("14件建议已全部办结，代表均表示满意。［<票决产生了>］", "14件建议已全部办结"),
        ("村里已划出25个车位。［<凉亭>］", "25个"),
        ("村里承诺划出35个车位。［<凉亭>］", "35个"),
        ("这是去年的第9场议事会。［<凉亭>］", "第9场"),
    ],
)
def test_what_departs_from_its_item_is_shown(speech: Report, sentence: str, shown: str) -> None:
    answered(speech, f"交流发言\n{sentence}")
    assert [words for _level, _cause, words in problems(speech)] == [shown]

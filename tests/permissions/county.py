"""Who may read and write what passes between a town and its county, on both sides."""

from dataclasses import replace
from datetime import date

from daibiao.core.places.models import Township
from daibiao.core.registers.author import Author
from daibiao.core.registers.row_creation import record
from daibiao.county.actions import (
    SubmissionRequest,
    accept_key,
    create_submission,
    receive_submission,
    send_back,
)
from daibiao.county.circulars import send_circular
from daibiao.county.models import Circular, HandedUp, TakenIn
from daibiao.lib.periods import Period
from daibiao.records.matters.models import Opinion
from daibiao.records.matters.models.opinion_choices import Route
from tests.permissions.access import Example, Who, of_town
from tests.support.office import WRITERS
from tests.support.url_examples import a_standard_of_the_county, a_template_of_the_county

OPERATOR = Author.operator()
YEAR = Period(date(2025, 1, 1), date(2025, 12, 31))


def a_sealed_file(town: Township) -> HandedUp:
    """The same one whenever it is asked for."""
    submission = SubmissionRequest(year=2025, period=YEAR, with_rows=True)
    known = HandedUp.objects.filter(township=town).first()
    return known or create_submission(township=town, wish=submission, by=OPERATOR)


def a_taken_file(town: Township) -> TakenIn:
    """Its key was compared, and it was sent back; the same one whenever it is asked for."""
    if known := TakenIn.objects.filter(sender__township=town).first():
        return known
    assert town.county is not None
    content = bytes(a_sealed_file(town).content)
    taken = receive_submission(county=town.county, data=content, by=OPERATOR)
    accept_key(sender=taken.sender, heard=taken.sender.fingerprint, by=OPERATOR)
    taken.refresh_from_db()
    return send_back(taken=taken, remarks="请核对。", by=OPERATOR)


def a_circular(town: Township) -> Circular:
    """The same one whenever it is asked for."""
    if known := Circular.objects.filter(receipts__township=town).first():
        return known
    assert town.county is not None
    circular = Circular(county=town.county, title="关于核对数字的通知", words="请核对。")
    return send_circular(circular=circular, towns=[town], by=OPERATOR)


def a_matter_above(town: Township) -> Opinion:
    """With the county, and without a result; the same one whenever it is asked for."""
    sent = Opinion.objects.filter(township=town, route=Route.COUNTY)
    if known := sent.first():
        return known
    day = date(2025, 3, 5)
    opinion = Opinion(township=town, received_on=day, content="河堤要加固", route=Route.COUNTY)
    opinion.handed_over_on = day
    return record(row=opinion, by=OPERATOR)


A_TAKEN: dict[str, Example] = {"<int:pk>": of_town(a_taken_file), "<slug:slug>": "opinions"}
OFFICERS = ("county", "county of others")
OF_A_FILE = Who(reads=("county",), town=False, examples=A_TAKEN)
PRESSED = replace(OF_A_FILE, writes=("county",), answer=405)
A_NOTICE: dict[str, Example] = {"<int:pk>": of_town(a_circular)}
OF_A_NOTICE = Who(reads=("county",), town=False, examples=A_NOTICE)
OF_A_STANDARD = replace(
    OF_A_NOTICE, examples={"<int:pk>": of_town(a_standard_of_the_county)}, writes=("county",)
)
A_TEMPLATE: dict[str, Example] = {"<int:pk>": of_town(a_template_of_the_county)}
SET = Who(reads=OFFICERS, writes=OFFICERS, town=False)
ABOVE: dict[str, Who] = {
    "above/files/": Who(writes=WRITERS),
    "above/files/<int:pk>/": Who(examples={"<int:pk>": of_town(a_sealed_file)}),
    "county/files/": Who(reads=OFFICERS, writes=OFFICERS, town=False),
    "county/files/<int:pk>/": replace(OF_A_FILE, writes=("county",)),
    "county/files/<int:pk>/back/": OF_A_FILE,
    "county/files/<int:pk>/answers/": OF_A_FILE,
    "county/matters/": Who(reads=OFFICERS, town=False),
    "county/matters/<int:pk>/files/<int:file>/": replace(
        OF_A_NOTICE, answer=404, examples={"<int:pk>": of_town(a_matter_above), "<int:file>": "1"}
    ),
    "county/matters/<int:pk>/": replace(
        OF_A_NOTICE, writes=("county",), examples={"<int:pk>": of_town(a_matter_above)}
    ),
    "county/files/<int:pk>/rows/<slug:slug>/": OF_A_FILE,
    "county/files/<int:pk>/key/": PRESSED,
    "county/files/<int:pk>/forget/": PRESSED,
    "county/files/<int:pk>/township/": PRESSED,
    "above/answers/": Who(writes=WRITERS, answer=405),
    "above/notices/": Who(),
    "above/notices/<int:pk>/": Who(writes=WRITERS, examples=A_NOTICE),
    "county/rules/": SET,
    "county/rules/words/": SET,
    "county/rules/checklist/": SET,
    "county/rules/numbers/<str:parameter>/": SET,
    "county/rules/standards/new/": SET,
    "county/rules/standards/<int:pk>/": OF_A_STANDARD,
    "county/rules/standards/<int:pk>/drop/": replace(OF_A_STANDARD, answer=405),
    "county/rules/templates/<int:pk>/links/": replace(OF_A_STANDARD, examples=A_TEMPLATE),
    "county/rules/templates/<int:pk>/drop/": replace(
        OF_A_STANDARD, answer=405, examples=A_TEMPLATE
    ),
    "above/notices/<int:pk>/files/<int:file>/": Who(
        examples={**A_NOTICE, "<int:file>": "1"}, answer=404
    ),
    "above/notices/<int:pk>/return/": Who(writes=WRITERS, answer=405, examples=A_NOTICE),
    "county/notices/<int:pk>/files/<int:file>/": replace(
        OF_A_NOTICE, answer=404, examples={**OF_A_NOTICE.examples, "<int:file>": "1"}
    ),
    "county/notices/<int:pk>/returned/<slug:town>/": replace(
        OF_A_NOTICE, answer=404, examples={**OF_A_NOTICE.examples, "<slug:town>": "qingshan"}
    ),
    "county/notices/<int:pk>/total/": replace(OF_A_NOTICE, answer=302),
    "county/notices/": Who(reads=OFFICERS, town=False),
    "county/notices/new/": Who(reads=OFFICERS, writes=OFFICERS, town=False),
    "county/notices/<int:pk>/": OF_A_NOTICE,
    "county/notices/<int:pk>/drop/": replace(OF_A_NOTICE, writes=("county",), answer=405),
    "county/notices/<int:pk>/remind/": replace(OF_A_NOTICE, writes=("county",), answer=405),
    "county/cells/<slug:town>/": replace(OF_A_NOTICE, examples={"<slug:town>": "qingshan"}),
    "county/collect/": SET,
    "county/sheet/export/": Who(reads=OFFICERS, town=False),
    "county/deputies/": Who(reads=OFFICERS, town=False),
    "county/sheet/": replace(SET, posts=lambda _: {"first": "2025-01-01", "last": "2025-12-31"}),
    "county/notices/<int:pk>/review/": replace(
        OF_A_NOTICE, writes=("county",), answer=405, posts=lambda office: {"town": office.town.code}
    ),
    "county/notices/<int:pk>/told/": replace(
        OF_A_NOTICE,
        writes=("county",),
        answer=405,
        posts=lambda office: {"town": office.town.code, "heard": "马晓芸"},
    ),
}

"""Who may read and write the addresses of an import."""

from dataclasses import replace

from daibiao.core.people.queries import author_of
from daibiao.office.importing.jobs.lifecycle import ImportUpload, start, write
from daibiao.office.importing.models import ImportJob
from tests.permissions.access import Example, Who
from tests.support.desk import OPINIONS
from tests.support.office import WRITERS, TwoTowns


def an_import(office: TwoTowns) -> ImportJob:
    """One book, looked at and not written yet; the same one whenever it is asked for."""
    content = f"{','.join(OPINIONS)}\n2025.3.4,,孙一,柳湾村,路灯不亮,镇级交办,正在办理,\n".encode()
    upload = ImportUpload("意见.csv", len(content), lambda: [content])
    by = author_of(office.user("clerk"))
    return start(township=office.town, year=2025, uploads=[upload], ticket="example", by=by)


def a_written_import(office: TwoTowns) -> object:
    return write(job=an_import(office), by=author_of(office.user("clerk"))).batch


IMPORT: dict[str, Example] = {
    "<int:pk>": lambda office: an_import(office).pk,
    "<int:row>": lambda office: an_import(office).rows.latest("pk").pk,
    "<int:sheet>": lambda office: an_import(office).sheets.latest("pk").pk,
}
CLERK = ("clerk",)  # who uploaded the example; the presidium opens only its own uploads
IMPORTED = Who(reads=CLERK, examples=IMPORT)
IMPORTED_BY_POST = Who(reads=CLERK, writes=CLERK, answer=405, examples=IMPORT)
IMPORTS: dict[str, Who] = {
    "import/": Who(writes=WRITERS),
    "import/sources/": Who(reads=WRITERS, writes=WRITERS),
    "import/left/": Who(reads=WRITERS, writes=WRITERS, answer=405, posts={"close": "1"}),
    "published/": Who(reads=WRITERS, writes=WRITERS, answer=405),
    "import/overwritten/": Who(reads=WRITERS, writes=WRITERS, answer=405),
    "import/<int:pk>/": IMPORTED,
    "import/<int:pk>/progress/": replace(IMPORTED, reads=WRITERS, answer=204),
    "import/<int:pk>/stop/": replace(IMPORTED_BY_POST, reads=WRITERS, writes=WRITERS),
    "import/<int:pk>/write/": IMPORTED_BY_POST,
    "import/<int:pk>/rows/<int:row>/": IMPORTED_BY_POST,
    "import/<int:pk>/reply/": IMPORTED_BY_POST,
    "import/<int:pk>/go-on/": IMPORTED_BY_POST,
    "import/<int:pk>/questions/": IMPORTED,
    "import/<int:pk>/answers/": IMPORTED_BY_POST,
    "import/<int:pk>/sheets/<int:sheet>/": replace(IMPORTED, writes=CLERK, answer=302),
    "import/<int:pk>/sheets/<int:sheet>/grid/": replace(IMPORTED, writes=CLERK),
    # a workbook is no photograph
    "import/<int:pk>/sheets/<int:sheet>/picture/": replace(IMPORTED, answer=404),
    "import/batches/<int:pk>/undo/": Who(
        reads=WRITERS, writes=WRITERS, examples={"<int:pk>": a_written_import}
    ),
}

"""Who may read and write which address: one table, walked by test_permissions.py.

An area adds its lines to WHO and, where a blank of the address has no example yet, to EXAMPLES.
What is not in the table is a page of the desk that everybody with a desk reads and nobody writes.
"""

from collections.abc import Callable
from dataclasses import replace

from django.db.models import Model

from daibiao.core.model_service.models import ModelRequest
from daibiao.core.places.models import Home, Township
from daibiao.core.registers.row_creation import record
from daibiao.records.matters.models import Opinion
from tests.permissions.access import DESK, Example, Who, of_town
from tests.permissions.accounts import ACCOUNTS
from tests.permissions.county import ABOVE
from tests.permissions.elections import ELECTIONS
from tests.permissions.imports import IMPORTS
from tests.permissions.interfaces import COUNTY, DEPUTIES, UNITS
from tests.permissions.meetings import MEETINGS
from tests.permissions.messages import MESSAGES
from tests.support.builders import OPERATOR, a_home, a_training
from tests.support.office import READERS, WRITERS, TwoTowns
from tests.support.url_examples import (
    OF_SETTINGS,
    a_case,
    a_deleted_template,
    a_file,
    a_finding,
    a_follow_up,
    a_group,
    a_leave,
    a_measure,
    a_paper_in_hand,
    a_plan_item,
    a_promise,
    a_reception,
    a_second_seat,
    a_standard,
    a_suggestion,
    a_token,
    an_edition,
    an_objection,
)


def an_opinion(office: TwoTowns) -> object:
    return Opinion.objects.filter(township=office.town).latest("pk").pk


def a_confidential_opinion(office: TwoTowns) -> object:
    rows = Opinion.objects.filter(township=office.town, secret=True)
    new = Opinion(township=office.town, content="低保评议不公", secret=True)
    return (rows.first() or record(row=new, by=OPERATOR)).pk


def a_model_request(office: TwoTowns) -> object:
    user = office.user("clerk").pk
    return ModelRequest.objects.get_or_create(township=office.town, user=user, purpose="润色")[0].pk


def settings_of(word: str, make: Callable[[Township], Model]) -> dict[str, Who]:
    """A list, a new row, one row."""
    return {
        f"settings/{word}/": DESK,
        f"settings/{word}/new/": WRITTEN,
        f"settings/{word}/<int:pk>/": Who(writes=WRITERS, examples={"<int:pk>": of_town(make)}),
    }


def home_of(town: Township) -> Model:
    """The same one whenever it is asked for."""
    return Home.objects.filter(township=town).first() or a_home(town)


ROW: dict[str, Example] = {"<int:pk>": an_opinion}
A_PAPER: dict[str, Example] = {
    "<slug:slug>": "suggestions",
    "<int:pk>": lambda office: a_paper_in_hand(office.town).pk,
}
A_FILE: dict[str, Example] = {**ROW, "<int:file>": lambda office: a_file(an_opinion(office)).pk}
A_HOUSEHOLD: dict[str, Example] = {
    "<int:pk>": lambda office: a_measure(office.town).plan.household_id,
    "<int:measure>": lambda office: a_measure(office.town).pk,
}
EVENT_EXAMPLES: dict[str, Example] = {
    "<slug:slug>": "trainings",
    "<int:pk>": lambda office: a_training(office.town).pk,
}
WRITTEN = Who(reads=WRITERS, writes=WRITERS)
WRITTEN_BY_POST = replace(WRITTEN, answer=405)
WITH_COUNTY = Who(writes=("county", *WRITERS))  # what counts in a county
OWN_REQUEST = Who(reads=("clerk",), examples={"<int:pk>": a_model_request})
A_TOKEN: dict[str, Example] = {"<int:pk>": of_town(a_token)}
A_HOME = Who(examples={"<int:home>": of_town(home_of)})
OF_A_HOME = replace(WRITTEN, examples=A_HOME.examples)
AN_EDITION = Who(
    examples={"<int:report>": lambda o: an_edition(o.town).report_id, "<int:edition>": "1"}
)
OF_A_HOME_BY_POST = replace(OF_A_HOME, answer=405)
PRESSED = Who(writes=WRITERS, answer=405, posts={"version": "1", "identity": "nix"})
OF_DEPUTY: dict[str, Example] = {"<int:person>": lambda o: a_suggestion(o.town).lead_id}
A_DOSSIER = Who(examples=OF_DEPUTY)
SCORING_IS_OFF = Who(reads=WRITERS, answer=404, examples=OF_DEPUTY)
OBJECTED: dict[str, Example] = OF_DEPUTY | {
    "<slug:slug>": "suggestions",
    "<int:row>": of_town(a_suggestion),
}


AN_ITEM: dict[str, Example] = {
    "<int:pk>": of_town(a_plan_item),
    "<slug:slug>": "suggestions",
    "<int:row>": of_town(a_suggestion),
}
DOSSIERS_AND_PLANS: dict[str, Who] = {
    "leaves/<int:pk>/approve/": Who(
        answer=405, writes=("presidium",), examples={"<int:pk>": of_town(a_leave)}
    ),
    "longer/<slug:slug>/<int:pk>/": Who(answer=405, writes=("presidium",), examples=A_PAPER),
    "dossier/all/<str:ending>/": A_DOSSIER,
    "dossier/rules/": SCORING_IS_OFF,
    "dossier/codes/": Who(answer=405, writes=WRITERS),
    "dossier/<int:person>/": A_DOSSIER,
    "dossier/<int:person>/score/": SCORING_IS_OFF,
    "dossier/<int:person>/paper/<str:ending>/": A_DOSSIER,
    "dossier/<int:person>/<slug:slug>/<int:row>/object/": replace(WRITTEN, examples=OBJECTED),
    "dossier/objections/<int:pk>/": replace(WRITTEN, examples={"<int:pk>": of_town(an_objection)}),
    "plans/start/": WRITTEN,
    "plans/new/": WRITTEN,
    "plans/paper/<str:ending>/": Who(answer=302),  # an empty plan leads back to its page
    "plans/<int:pk>/": replace(WRITTEN, examples=AN_ITEM),
    "plans/<int:pk>/done/": replace(WRITTEN, examples=AN_ITEM),
    "plans/<int:pk>/undo/": replace(WRITTEN_BY_POST, examples=AN_ITEM),
    "plans/<int:pk>/done/<slug:slug>/<int:row>/": replace(WRITTEN_BY_POST, examples=AN_ITEM),
    "calendar/link/": WRITTEN_BY_POST,
}


DUE = {
    "promises/<int:pk>/": replace(WRITTEN, examples={"<int:pk>": of_town(a_promise)}),
    "promises/<int:pk>/reopen/": Who(
        writes=WRITERS, answer=405, examples={"<int:pk>": of_town(a_promise)}
    ),
    "follow-ups/": DESK,
    "follow-ups/ledger/": DESK,
    "follow-ups/findings/<int:pk>/": replace(WRITTEN, examples={"<int:pk>": of_town(a_finding)}),
    "follow-ups/steps/<int:pk>/": replace(
        WRITTEN, examples={"<int:pk>": of_town(lambda town: a_follow_up(town).steps.get())}
    ),
    "follow-ups/<int:pk>/": Who(writes=WRITERS, examples={"<int:pk>": of_town(a_follow_up)}),
    "follow-ups/<int:pk>/files/<int:file>/": Who(
        answer=404, examples={"<int:pk>": of_town(a_follow_up), "<int:file>": "1"}
    ),
    "follow-ups/<int:pk>/letters/<slug:paper>/<str:ending>/": Who(
        examples={"<int:pk>": of_town(a_follow_up), "<slug:paper>": "hand-over"}
    ),
    "follow-ups/<int:pk>/<slug:verb>/": replace(
        WRITTEN, examples={"<int:pk>": of_town(a_follow_up), "<slug:verb>": "answer"}
    ),
    "due/urged/": Who(
        reads=WRITERS,
        writes=WRITERS,
        answer=404,
        posts=lambda office: {
            "book": "opinions",
            "row": an_opinion(office),
            "kind": "opinion.result",
            "way": "phone",
            "pause": "7",
        },
    ),
}
WHO: dict[str, Who] = {
    "": Who(led={"deputy": "/m/", "unit": "/unit/"}),
    **ACCOUNTS,
    **ABOVE,
    **MESSAGES,
    **MEETINGS,
    **ELECTIONS,
    **DOSSIERS_AND_PLANS,
    **COUNTY,
    **DEPUTIES,
    **UNITS,
    **DUE,
    "homes/codes/": Who(writes=WRITERS, answer=302),  # no home, no codes
    "homes/<int:home>/": A_HOME,
    "homes/inspection/": Who(writes=WRITERS),
    "homes/inspection/progress/": Who(reads=WRITERS),
    "homes/inspection/end/": WRITTEN_BY_POST,
    "homes/inspection/file/": Who(reads=WRITERS, answer=404),
    "homes/<int:home>/inspection/": replace(A_HOME, writes=WRITERS),
    "homes/<int:home>/inspection/set/": OF_A_HOME_BY_POST,
    "homes/<int:home>/book/": A_HOME,
    "homes/<int:home>/rules/": OF_A_HOME_BY_POST,
    "homes/<int:home>/rota/": OF_A_HOME,
    "homes/<int:home>/rota/swap/": OF_A_HOME,
    "homes/<int:home>/rota/notice/": replace(A_HOME, answer=302),  # no day, no notice
    "homes/<int:home>/board/proof/": A_HOME,
    "homes/<int:home>/board/picture/": A_HOME,
    "homes/<int:home>/board/texts/": A_HOME,
    "homes/<int:home>/board/hang/": OF_A_HOME_BY_POST,
    "homes/<int:home>/code/": OF_A_HOME,
    "homes/<int:home>/code/print/": replace(A_HOME, answer=404),  # no board printed, no code
    "homes/<int:home>/close/": OF_A_HOME,
    "report/poster/<str:size>/": Who(examples={"<str:size>": "a3"}),
    "report/templates/<int:pk>/delete/": Who(
        writes=WRITERS, answer=405, examples={"<int:pk>": of_town(a_deleted_template)}
    ),
    "report/<int:report>/name/": replace(WRITTEN, posts={"name": "半年小结"}),
    "report/<int:report>/delete/": Who(writes=WRITERS, answer=405, posts={"restore": ""}),
    "report/new/": Who(writes=WRITERS, posts={"source": "summary", "span": "office"}),
    "report/<int:report>/text/": Who(writes=WRITERS, posts={"version": "1", "text": "字"}),
    "report/<int:report>/hold/": PRESSED,
    "report/<int:report>/follow/": PRESSED,
    "report/<int:report>/<slug:verb>/": replace(PRESSED, examples={"<slug:verb>": "settle"}),
    "report/<int:report>/place/": Who(reads=WRITERS),
    "report/<int:report>/caveats/": Who(reads=WRITERS),
    "report/<int:report>/formulas/": Who(reads=WRITERS),
    "report/<int:report>/polish/<int:pk>/": OWN_REQUEST,
    "report/<int:report>/polish/": WRITTEN,
    "report/<int:report>/read/": replace(WRITTEN, posts={"version": "1", "step": "asked"}),
    "model/<int:pk>/": OWN_REQUEST,
    "model/<int:pk>/cancel/": replace(OWN_REQUEST, writes=("clerk",), answer=405),
    "report/<int:report>/word/": WRITTEN,
    "report/<int:report>/cases/": WRITTEN,
    "report/<int:report>/sheet/": replace(WRITTEN, posts={"do": "make"}),
    "report/<int:report>/sheet/<int:pk>/": OWN_REQUEST,
    "report/<int:report>/sources/": replace(WRITTEN, posts={"version": "1", "identity": "nix"}),
    "report/<int:report>/each/": WRITTEN,
    "report/<int:report>/second-reading/": replace(WRITTEN, posts={"answer": "复核完毕"}),
    "figures/<str:code>/zero/": WRITTEN_BY_POST,
    "report/material/": WRITTEN,
    "report/material/<slug:slug>/<int:pk>/": replace(WRITTEN_BY_POST, examples=ROW),
    "report/<int:report>/pictures/<slug:key>/": Who(answer=404, examples={"<slug:key>": "0"}),
    "report/<int:report>/chart/": Who(writes=WRITERS, posts={"version": "1", "chart": "opinions"}),
    "report/<int:report>/dress/": Who(writes=WRITERS, posts={"mark": "青山镇人民代表大会文件"}),
    "report/<int:report>/scope/": WRITTEN,
    "report/<int:report>/scope/term/": Who(writes=WRITERS, answer=405),
    "report/<int:report>/scope/years/": Who(writes=WRITERS, answer=405, posts={"version": "1"}),
    "report/<int:report>/sign-off/": Who(reads=WRITERS, writes=WRITERS, posts={"version": "1"}),
    "report/<int:report>/editions/<int:edition>/": AN_EDITION,
    "report/<int:report>/editions/<int:edition>/publish/": replace(
        WRITTEN_BY_POST, examples=AN_EDITION.examples
    ),
    "report/<int:report>/editions/<int:edition>/figures/<str:code>/": AN_EDITION,
    "report/<int:report>/editions/<int:edition>/export/<str:ending>/": AN_EDITION,
    "registers/<slug:slug>/new/": WRITTEN,
    "registers/<slug:slug>/typed/": WRITTEN,
    "registers/<slug:slug>/block/": WRITTEN,
    "registers/<slug:slug>/counts/": WRITTEN_BY_POST,
    "registers/<slug:slug>/columns/": Who(writes=READERS, answer=302),  # kept in a cookie
    "registers/<slug:slug>/export/": Who(writes=READERS),  # what they see
    "registers/<slug:slug>/print/": Who(writes=READERS),  # what they see, on paper
    "registers/stale/": Who(reads=WRITERS),
    "registers/stale/decide/": WRITTEN_BY_POST,
    "registers/subsidies/period/": DESK,
    "registers/subsidies/period/sheet/": Who(answer=302),  # nothing is owed
    "registers/subsidies/period/bounce/": replace(WRITTEN, answer=302),  # nothing was paid
    **{
        f"registers/subsidies/period/{press}/": WRITTEN_BY_POST
        for press in ("lengths", "paid", "wages", "cards", "bank")
    },
    "registers/suggestions/fields/": WRITTEN,
    "registers/activities/kinds/": WRITTEN,
    "registers/<slug:slug>/bulk/": Who(writes=WRITERS, posts={"do": "void"}),
    "registers/<slug:slug>/<int:pk>/": Who(examples=ROW),
    "registers/<slug:slug>/<int:pk>/same/": Who(examples=ROW),
    "registers/<slug:slug>/<int:pk>/edit/": replace(WRITTEN, examples=ROW),
    "registers/<slug:slug>/<int:pk>/public/": replace(WRITTEN, examples=ROW),
    "registers/<slug:slug>/<int:pk>/next/": replace(WRITTEN, answer=302, examples=ROW),
    "awards/": WRITTEN,
    "registers/<slug:slug>/<int:pk>/void/": replace(WRITTEN, examples=ROW),
    "registers/<slug:slug>/<int:pk>/last/": Who(reads=WRITERS, examples=ROW),
    "registers/<slug:slug>/<int:pk>/undo/": replace(WRITTEN_BY_POST, examples=ROW),
    "registers/<slug:slug>/<int:pk>/kind/": replace(
        WRITTEN, examples={"<slug:slug>": "trainings", "<int:pk>": of_town(a_training)}
    ),
    "registers/<slug:slug>/<int:pk>/twin/": replace(
        WRITTEN, examples={"<slug:slug>": "trainings", "<int:pk>": of_town(a_training)}
    ),
    "registers/deputies/<int:pk>/namesake/": replace(
        WRITTEN, examples={"<int:pk>": of_town(a_second_seat)}
    ),
    "registers/receptions/<int:pk>/came/": replace(
        WRITTEN_BY_POST, examples={"<int:pk>": of_town(a_reception)}
    ),
    "numbers/": replace(WRITTEN_BY_POST, reads=("clerk",), writes=("clerk",)),
    "registers/<slug:slug>/<int:pk>/show/": replace(WRITTEN_BY_POST, examples=ROW),
    "registers/<slug:slug>/<int:pk>/letter/<slug:kind>/": Who(
        reads=WRITERS, examples=A_PAPER | {"<slug:kind>": "urge"}
    ),
    "registers/<slug:slug>/<int:pk>/step/<slug:verb>/": replace(
        WRITTEN, examples={**ROW, "<slug:verb>": "to-village"}
    ),
    "registers/disputes/<int:pk>/paper/<slug:kind>/": replace(
        WRITTEN_BY_POST, examples={"<int:pk>": of_town(a_case), "<slug:kind>": "agreement"}
    ),
    "registers/<slug:slug>/<int:pk>/files/": replace(WRITTEN_BY_POST, examples=ROW),
    "registers/<slug:slug>/<int:pk>/files/<int:file>/": Who(examples=A_FILE),
    "registers/<slug:slug>/<int:pk>/files/<int:file>/content/": Who(examples=A_FILE),
    "registers/<slug:slug>/<int:pk>/files/<int:file>/words/": replace(
        WRITTEN_BY_POST, examples=A_FILE
    ),
    "registers/<slug:slug>/<int:pk>/files/<int:file>/remove/": replace(
        WRITTEN_BY_POST, examples=A_FILE
    ),
    "opinions/telling/": WRITTEN,
    "opinions/<int:pk>/merge/": replace(WRITTEN, examples=ROW),
    "opinions/<int:pk>/summary/": Who(
        reads=("clerk",), writes=("clerk",), examples={"<int:pk>": a_confidential_opinion}
    ),
    "opinions/<int:pk>/anew/": replace(WRITTEN, examples=ROW),
    **{
        f"opinions/<int:pk>/{press}/": replace(WRITTEN_BY_POST, examples=ROW)
        for press in ("apart", "phoned", "slip", "speaker", "take-back")
    },
    "registers/groups/<int:pk>/members/": Who(
        writes=WRITERS, examples={"<int:pk>": of_town(a_group)}
    ),
    "households/<int:pk>/": Who(examples=A_HOUSEHOLD),
    **{
        f"households/<int:pk>/{press}/": replace(WRITTEN_BY_POST, examples=A_HOUSEHOLD)
        for press in ("pairing", "income", "measures/<int:measure>")
    },
    "households/names/": Who(writes=("clerk",), answer=405),
    "households/<int:pk>/card/": Who(writes=("clerk",), answer=405, examples=A_HOUSEHOLD),
    "households/<int:pk>/copy/": Who(reads=("clerk",), writes=("clerk",), examples=A_HOUSEHOLD),
    "households/<int:pk>/withdraw/": Who(
        reads=("clerk",), writes=("clerk",), answer=405, examples=A_HOUSEHOLD
    ),
    "households/<int:pk>/forget/": Who(reads=("clerk",), writes=("clerk",), examples=A_HOUSEHOLD),
    "registers/<slug:slug>/<int:pk>/roll/": replace(WRITTEN, examples=EVENT_EXAMPLES),
    "registers/<slug:slug>/<int:pk>/roll/replies/": replace(
        WRITTEN_BY_POST, examples=EVENT_EXAMPLES
    ),
    "registers/<slug:slug>/<int:pk>/roll/state/": replace(WRITTEN_BY_POST, examples=EVENT_EXAMPLES),
    "registers/<slug:slug>/<int:pk>/roll/signed/": replace(
        WRITTEN_BY_POST, examples=EVENT_EXAMPLES
    ),
    "registers/<slug:slug>/<int:pk>/roll/sheet/": Who(examples=EVENT_EXAMPLES),
    "paste/": WRITTEN,
    "paste/news/": Who(reads=("clerk",), writes=("clerk",)),
    "paste/files/": Who(reads=("clerk",), writes=("clerk",)),
    "paste/news/read/": Who(writes=("clerk",), answer=405),
    "registers/": Who(writes=WRITERS),
    "registers/deputies/paste/": WRITTEN,
    **IMPORTS,
    "settings/term/next/": Who(writes=WRITERS),
    "settings/standards/proposed/": WRITTEN_BY_POST,
    "succession/": WRITTEN,
    "handover/": Who(reads=WRITERS),
    "handover/list.docx": Who(reads=WRITERS),
    "handover/pack/": Who(reads=WRITERS, writes=WRITERS, answer=302),
    "handover/pack/progress/": Who(reads=WRITERS),
    "handover/pack/end/": WRITTEN_BY_POST,
    "handover/pack/file/": Who(reads=WRITERS, answer=404),
    "binder/start/": WRITTEN_BY_POST,
    "binder/progress/": Who(reads=WRITERS),
    "binder/end/": WRITTEN_BY_POST,
    "binder/file/": Who(reads=WRITERS, answer=404),
    "binder/checklist/": WRITTEN,
    "registers/<slug:slug>/<int:pk>/sheet/<str:ending>/": Who(examples=EVENT_EXAMPLES),
    "registers/<slug:slug>/<int:pk>/photos/": Who(examples=EVENT_EXAMPLES),
    "registers/<slug:slug>/<int:pk>/doubts/<slug:paper>/": Who(
        reads=("clerk",), writes=("clerk",), examples={**EVENT_EXAMPLES, "<slug:paper>": "bulletin"}
    ),
    "registers/<slug:slug>/<int:pk>/news/": Who(
        reads=("clerk",), writes=("clerk",), examples=EVENT_EXAMPLES
    ),
    "registers/<slug:slug>/<int:pk>/platform/": replace(
        WRITTEN, examples=EVENT_EXAMPLES, posts={"reported": "yes"}
    ),
    "settings/town/": Who(writes=WRITERS),
    "settings/proofreading/": Who(writes=WRITERS),
    "settings/wordings/": Who(writes=WRITERS),
    **{
        address: entry
        for word, make in OF_SETTINGS.items()
        for address, entry in settings_of(word, make).items()
    },
    **settings_of("standards", a_standard),
    "settings/parameters/<str:parameter>/": WITH_COUNTY,
    "settings/holidays/notice/": Who(writes=("system", "county", *WRITERS)),
    "settings/holidays/<str:day>/": Who(writes=("system", "county")),
    "settings/tokens/": Who(writes=WRITERS),
    "settings/tokens/<int:pk>/revoke/": replace(WRITTEN_BY_POST, examples=A_TOKEN),
}

"""The citable records that are in no register: terms, villages, and what the clerk typed."""

from functools import partial

from daibiao.core.people.models import Person
from daibiao.figures.subjects import SubjectKind
from daibiao.lib.numerals import in_chinese
from daibiao.papers.reports.facts import phrases, queries
from daibiao.papers.reports.facts.details import (
    RecordDetail,
    month,
    person,
    prose,
    story,
    title,
    value,
)
from daibiao.papers.reports.facts.follow_ups import mended_from_earlier
from daibiao.papers.reports.facts.own_columns import own_columns, record_kind_of, rows_of
from daibiao.papers.reports.facts.scope import SUBJECT_MODELS
from daibiao.papers.reports.facts.wording.declaration import RecordKind, counted_by, linked
from daibiao.records.supervision.steps import Verb

_NO_OCCUPATION = frozenset({"务农", "群众", "在家", "退休"})  # these cannot follow 我是

OTHER_RECORDS = {
    "term": RecordKind(
        "届次",
        queries.current_term,
        {"name": value("number", lambda term, _: f"第{in_chinese(term.number)}届")},
    ),
    "first_event": RecordKind(
        "台账里最早的会议活动",
        queries.late_first_event,
        {"year": value("held_on", lambda event, _: f"{event.held_on.year}年")},
    ),
    "election": RecordKind(
        "换届选举", counted_by("elections.districts"), {"month": month("election__day")}
    ),
    "dropped_follow_up": RecordKind(
        "终止办理的交办事项", counted_by("follow_ups.handed_over", verb_then=Verb.DROP)
    ),
    "earlier_follow_up": RecordKind("以前交办、本期销号的事项", mended_from_earlier),
    "unserved_village": RecordKind(
        "还没有代表之家的村", queries.villages_without_home, {"name": title("name")}
    ),
    "unreached_village": RecordKind(
        "没有代表活动和走访的村", queries.unreached_villages, {"name": title("name")}
    ),
    "deputy": RecordKind(
        "代表",
        lambda scope: Person.objects.filter(township__in=scope.towns),
        {
            "name": person("name"),
            "village": title("village__name"),
            "post": title("post", lambda job: "" if job in _NO_OCCUPATION else phrases.short(job)),
        },
        of_deputy=linked("pk"),
    ),
    # The clerk wrote these two for the paper, so they need no review.
    "note": RecordKind(
        "记录的事例",
        queries.notes,
        {
            "purpose": prose("purpose", phrases.sentences),
            "passage": prose("passage", phrases.whole_sentence),
            "topic": RecordDetail(
                "topic", lambda note, _: note.without_withheld(note.topic), is_prose=True
            ),
            "aim": prose("purpose", phrases.aim),
            "goal": prose("purpose", phrases.goal),
            "situation": story("situation", phrases.sentences),
            "problems": story("problem", phrases.enumeration),
            "seen": story("problem", phrases.sentences),
            "attributed_problems": story("problem", phrases.attributed),
            "first_seen": story("problem", phrases.first_statement),
            "first_problem": story("problem", phrases.first_problem),
            "proposals": story("action", phrases.proposals),
            "done": story("action", phrases.sentences),
            "attributed_proposals": story("action", phrases.attributed),
            "first_done": story("action", phrases.first_statement),
            "first_proposal": story("action", phrases.first_proposal),
            "outcome": story("result", phrases.sentences),
            "accomplished": story("result", phrases.accomplished),
        },
        needs_review=False,
    ),
    "stated": RecordKind(
        "人工填报",
        queries.statements,
        {
            "value": prose("value", phrases.sentences),
            "name": person("value"),
            "points": prose("value", phrases.enumeration),
            "names": prose("value", phrases.names_only),
            "motto": prose("value", lambda words: phrases.clean(words).strip('“”"')),
        },
        needs_review=False,
    ),
}

# The columns that a form asks of a deputy, group or home. No request to a model lists them.
# A restricted column cannot be cited: a paper's reader may look up each cited value.
# Nor can a group's column `count`: in a citation, that name means the number of records.
OWN_RECORDS = {
    record_kind_of(kind): RecordKind(
        f"{kind.label}的登记信息",
        partial(rows_of, kind),
        {
            name: column.detail
            for name, column in own_columns(kind).items()
            if not column.is_restricted
        },
        needs_review=False,
    )
    for kind in SubjectKind
    if kind in SUBJECT_MODELS
}

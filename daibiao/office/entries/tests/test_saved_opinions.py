"""What a record that was made from an opinion keeps when the opinion's words are withheld."""

from datetime import date
from importlib import import_module

import pytest
from django.apps import apps

from daibiao.core.places.models import Home
from daibiao.core.registers.actions import save
from daibiao.core.registers.number_reading import unsealed_copy
from daibiao.core.registers.row_creation import record
from daibiao.office.entries.saved_opinions import requote
from daibiao.records.matters.models import Opinion, Suggestion
from daibiao.records.matters.models.secrecy import NO_SUMMARY
from daibiao.records.supervision.models import LivelihoodProject
from tests.support.builders import OPERATOR, a_township, a_village

WORDS = "我住磨坊隔壁，低保评议不公，我家三口人都有病。"


@pytest.mark.parametrize(
    ("text", "kept"),
    [
        (WORDS, "摘要。"),
        (f"群众反映：{WORDS}建议复核。", "群众反映：摘要。建议复核。"),
        ("我住磨坊隔壁，低保评议不公。建议复核。", "摘要。建议复核。"),
        ("住磨坊隔壁，建议复核，三口人都有病。", "摘要，建议复核，……。"),
        ("关于低保评议不公的建议", "关于低保评议不公的建议"),
        ("低保，应当复核", "低保，应当复核"),
        ("", ""),
    ],
)
def test_copied_clauses_go_and_the_writers_own_stay(text: str, kept: str) -> None:
    assert requote(text, WORDS, "摘要。") == kept


def an_opinion(content: str = WORDS) -> Opinion:
    opinion = Opinion(township=a_township(), received_on=date(2026, 3, 6), content=content)
    return record(row=opinion, by=OPERATOR)


def set_secrecy(opinion: Opinion, *, secret: bool) -> None:
    opinion.secret = secret
    save(row=opinion, township=opinion.township_id, by=OPERATOR)


@pytest.mark.django_db
def test_a_reworded_suggestion_is_set_aside_whole_and_returns_with_its_numbers() -> None:
    opinion, text = an_opinion(), "磨坊旁一户（620102197103070017）未评上低保"
    made = Suggestion(township=opinion.township, title="磨坊的事", content=text, opinion=opinion)
    record(row=made, by=OPERATOR)
    set_secrecy(opinion, secret=True)
    assert Suggestion.objects.values_list("title", "content").get() == (NO_SUMMARY, NO_SUMMARY)
    set_secrecy(opinion, secret=False)
    stored = unsealed_copy(Suggestion.objects.get())
    assert (stored.title, stored.content, stored.hidden_content) == ("磨坊的事", text, "")


@pytest.mark.django_db
@pytest.mark.parametrize(("candidate", "shown"), [(False, NO_SUMMARY), (True, "磨坊路硬化")])
def test_a_projects_name_is_set_aside_unless_it_is_up_for_the_vote(
    shown: str, *, candidate: bool
) -> None:
    opinion = an_opinion()
    project = LivelihoodProject(
        township=opinion.township, name="磨坊路硬化", candidate=candidate, opinion=opinion
    )
    record(row=project, by=OPERATOR)
    set_secrecy(opinion, secret=True)
    assert LivelihoodProject.objects.get().name == shown


@pytest.mark.django_db
def test_the_migration_hides_a_stored_village_and_the_own_words_in_a_suggestion() -> None:
    words = "低保评议不公，身份证620102197103070017"
    opinion = an_opinion(words)
    town, village = opinion.township, a_village(opinion.township)
    home = Home.objects.create(township=town, name="柳湾联络站", village=village)
    set_secrecy(opinion, secret=True)
    Opinion.objects.update(village=village, home=home)
    made = Suggestion(township=town, title="关于低保的建议", content=words, opinion=opinion)
    record(row=made, by=OPERATOR)

    name = "daibiao.records.matters.migrations.0040_set_places_and_quotes_aside"
    for operation in import_module(name).Migration.operations:
        operation.code(apps, None)
    places = Opinion.objects.values_list("village", "home", "hidden_village", "hidden_home")
    assert places.get() == (None, None, village.pk, home.pk)
    stored = unsealed_copy(Suggestion.objects.get())
    assert (stored.title, stored.content) == ("关于低保的建议", NO_SUMMARY)
    assert stored.hidden_content == words

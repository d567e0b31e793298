from dataclasses import replace
from datetime import date

import pytest
from django.core.exceptions import ValidationError
from pytest_django import DjangoAssertNumQueries

from daibiao.core.audit.models import Entry
from daibiao.core.places.models import LocalValue, Township
from daibiao.core.places.parameter_values import ParameterInput, set_parameter, withdraw_parameter
from daibiao.core.places.parameters import BY_CODE, PARAMETERS, Basis, Parameter, Unit
from daibiao.core.places.queries import parameter, parameters
from daibiao.core.registers.author import Author, NotAllowed
from tests.support.builders import OPERATOR, a_county, a_township

pytestmark = pytest.mark.django_db
FEEDBACK_DAYS, REPLY = "opinion.told_back_days", "suggestion.reply_months"
NEW_YEAR, MAY, JUNE = date(2025, 1, 1), date(2025, 5, 1), date(2025, 6, 1)


def wanted(
    value: int, since: date = NEW_YEAR, code: str = FEEDBACK_DAYS, source: str = ""
) -> ParameterInput:
    return ParameterInput(code=code, value=value, source=source or "青人发〔2025〕1号", since=since)


def a_town_of_a_county() -> Township:
    return a_township(county=a_county())


def test_no_two_parameters_share_a_code() -> None:
    assert len(BY_CODE) == len(PARAMETERS)


@pytest.mark.parametrize("declared", PARAMETERS, ids=lambda p: p.code)
def test_parameter_without_a_source_has_no_default(declared: Parameter) -> None:
    assert (declared.default is None) == (declared.basis is Basis.OPEN)
    assert declared.default is None or declared.source


def test_a_default_without_a_source_cannot_even_be_declared() -> None:
    with pytest.raises(ValueError, match="go together"):
        Parameter(code="x", subject="", name="", unit=Unit.DAYS, help="", default=3)


def test_legal_default_applies_without_a_local_value() -> None:
    reply = parameter(REPLY, a_township(), MAY)
    assert (reply.value, reply.source) == (3, "代表法第五十一条第二款")
    assert not reply.is_local


def test_unset_parameter_is_none_rather_than_zero() -> None:
    setting = parameter(FEEDBACK_DAYS, a_township(), MAY)
    assert setting.value is None
    assert setting.words == "还没有设定"


def test_town_value_overrides_county_value_overrides_law() -> None:
    town = a_town_of_a_county()
    assert town.county
    set_parameter(place=town.county, wanted=wanted(7), by=OPERATOR)
    assert parameter(FEEDBACK_DAYS, town, MAY).of_county
    set_parameter(place=town, wanted=wanted(5), by=OPERATOR)
    assert parameter(FEEDBACK_DAYS, town, MAY).value == 5
    set_parameter(place=town.county, wanted=wanted(9, MAY), by=OPERATOR)
    assert parameter(FEEDBACK_DAYS, town, JUNE).value == 5, (
        "a later word of the county changes no town's"
    )


def test_town_cannot_override_a_fixed_county_value() -> None:
    town = a_town_of_a_county()
    assert town.county
    set_parameter(place=town, wanted=wanted(5), by=OPERATOR)
    fixed = set_parameter(
        place=town.county, wanted=replace(wanted(7, MAY), is_fixed=True), by=OPERATOR
    )
    assert parameter(FEEDBACK_DAYS, town, NEW_YEAR).value == 5, (
        "until that day the town's own holds"
    )
    held = parameter(FEEDBACK_DAYS, town, JUNE)
    assert (held.value, held.is_fixed) == (7, True)
    with pytest.raises(ValidationError, match="这一项由全县统一规定（7 天，青人发〔2025〕1号）"):
        set_parameter(place=town, wanted=wanted(9, JUNE), by=OPERATOR)
    withdraw_parameter(row=fixed, by=OPERATOR)
    assert parameter(FEEDBACK_DAYS, town, JUNE).value == 5


def test_fixed_flag_is_ignored_for_a_town_value() -> None:
    town = a_township()
    row = set_parameter(place=town, wanted=replace(wanted(5), is_fixed=True), by=OPERATOR)
    assert not row.is_fixed


def test_value_applies_from_its_start_date() -> None:
    town = a_township()
    set_parameter(place=town, wanted=wanted(7, NEW_YEAR), by=OPERATOR)
    set_parameter(place=town, wanted=wanted(5, JUNE), by=OPERATOR)
    assert parameter(FEEDBACK_DAYS, town, MAY).value == 7
    assert parameter(FEEDBACK_DAYS, town, JUNE).value == 5
    assert parameter(FEEDBACK_DAYS, town, date(2024, 12, 31)).value is None


def test_setting_the_same_date_again_corrects_the_value() -> None:
    town = a_township()
    set_parameter(place=town, wanted=wanted(7), by=OPERATOR)
    set_parameter(place=town, wanted=wanted(8), by=OPERATOR)
    assert LocalValue.objects.get().value == 8
    assert [entry.verb for entry in Entry.objects.filter(table="places.LocalValue")] == ["set"] * 2


def test_withdrawn_value_stops_applying_and_stays_in_history() -> None:
    town = a_township()
    row = set_parameter(place=town, wanted=wanted(7), by=OPERATOR)
    withdraw_parameter(row=row, by=OPERATOR)
    assert parameter(FEEDBACK_DAYS, town, MAY).value is None
    assert LocalValue.objects.exists()
    with pytest.raises(ValidationError, match="已经撤回"):
        withdraw_parameter(row=row, by=OPERATOR)


@pytest.mark.parametrize("months", [0, 4])
def test_value_above_the_legal_limit_is_refused(months: int) -> None:
    with pytest.raises(ValidationError, match="法律规定三个月内答复"):
        set_parameter(place=a_township(), wanted=wanted(months, code=REPLY), by=OPERATOR)
    assert not LocalValue.objects.exists()


def test_value_needs_a_source_document() -> None:
    with pytest.raises(ValidationError, match="请写明依据哪份文件"):
        set_parameter(place=a_township(), wanted=wanted(7, source="  "), by=OPERATOR)


def test_unknown_parameter_is_refused() -> None:
    with pytest.raises(ValidationError, match="没有“nix”这个参数"):
        set_parameter(place=a_township(), wanted=wanted(7, code="nix"), by=OPERATOR)


def test_clerk_sets_parameters_only_for_their_town() -> None:
    town, other = a_town_of_a_county(), a_township("bieshan", "别山镇")
    clerk = Author(user=1, townships=frozenset({town.pk}))
    set_parameter(place=town, wanted=wanted(7), by=clerk)
    with pytest.raises(NotAllowed):
        set_parameter(place=other, wanted=wanted(7), by=clerk)
    assert town.county
    with pytest.raises(NotAllowed, match="全县"):
        set_parameter(place=town.county, wanted=wanted(7), by=clerk)
    county = Author(user=2, townships=frozenset(), counties=frozenset({town.county.pk}))
    set_parameter(place=town.county, wanted=wanted(6), by=county)
    assert parameter(FEEDBACK_DAYS, other, MAY).value is None


def test_all_settings_are_one_query(django_assert_num_queries: DjangoAssertNumQueries) -> None:
    town = a_town_of_a_county()
    set_parameter(place=town, wanted=wanted(7), by=OPERATOR)
    with django_assert_num_queries(1):
        assert set(parameters(town, MAY)) == set(BY_CODE)


def test_an_edition_that_was_replaced_is_cited_as_such() -> None:
    replaced = ("浙江省关于办理代表建议的规定（2016年", "北京市乡、民族乡、镇人民代表大会组织条例")
    sources = {rule.source for one in PARAMETERS for rule in (one, *one.elsewhere)}
    marks = ["已被取代" in source for source in sources if source.startswith(replaced)]
    assert marks == [True, True]
    returning = BY_CODE["suggestion.return_workdays"].elsewhere
    assert [rule.words for rule in returning if "浙江" in rule.source] == ["5个工作日"]

"""Words are read as a query only if a register's declaration accounts for all of them."""

from itertools import combinations

import pytest

from daibiao.core.registers.columns import Kind
from daibiao.figures.register_queries.columns import ChoiceColumn
from daibiao.figures.register_queries.query import Query
from daibiao.figures.register_queries.questions import PlaceName, read_queries
from daibiao.figures.register_queries.registers import QUERY_REGISTERS, QueryRegister
from daibiao.figures.register_queries.vocabulary import vocabulary_of

NAMES = [PlaceName(Kind.UNIT, "水利站", "水利站"), PlaceName(Kind.VILLAGE, "柳湾", "柳湾村")]
OWN = "deputies@level=township"


@pytest.mark.parametrize(
    ("labels", "readings"),
    [
        ("县人大代表|性别|男", ["deputies@level=county@sex=male"]),
        ("镇代表|非党员（人）", [f"{OWN}@party=other"]),
        ("镇代表|本科及以上", [f"{OWN}@education=bachelor,graduate"]),
        ("镇代表|初中以下", [f"{OWN}@education=junior,primary?"]),
        ("镇代表|36-45岁", [f"{OWN}@age=36-45"]),
        ("镇代表|35岁以下", [f"{OWN}@age=0-35?"]),
        ("镇代表|其中：女", [f"{OWN}@sex=female?"]),
        ("镇代表|同时担任|县", [f"{OWN}@also=county"]),
        ("镇代表|县代表", []),
        ("代表|女", [f"{OWN}@sex=female?", "deputies@sex=female?"]),
        ("镇代表|女|占比（%）", [f"{OWN}@sex=female@against=share_of.query.{OWN}?"]),
        ("镇代表|女（人次）", []),
        ("镇代表|学历|女", []),
        ("镇代表|新当选|女", []),
        ("建议|教育、医疗卫生", ["suggestions@topic=education,health"]),
        ("建议|水利站|未交办", ["suggestions@lead_unit=水利站@handed_over=pending"]),
        ("建议|协办单位|水利站", ["suggestions@assist_unit=水利站"]),
        ("意见|柳湾|扫码", ["opinions@channel=scan@village=柳湾村"]),
        ("培训|法律法规|群众人数", ["trainings@sum=residents@category=law"]),
        ("培训|代表人数|群众人数", []),
        ("建议|其他", ["suggestions@topic=other?"]),
        ("建议|合计", []),
        ("教育|满意", []),
    ],
)
def test_labels_are_read_as_the_conditions_that_they_name(labels: str, readings: list[str]) -> None:
    found = read_queries(labels.split("|"), NAMES, must_name_rows=True)
    written = [one.code.removeprefix("query.") + "?" * (not one.is_exact) for one in found]
    assert written == readings


def labels_of_choices(register: QueryRegister) -> list[tuple[str, str, str]]:
    """Return the key, the value and the words of each choice, with its heading where it has one."""
    vocabulary = vocabulary_of(register)
    choices = []
    for column in (one for one in register.columns.values() if isinstance(one, ChoiceColumn)):
        for value in column.options:
            word = next(
                word
                for word, terms in vocabulary.items()
                if any((term.column, term.values) == (column.key, {value}) for term in terms)
            )
            has_heading = any(not term.values for term in vocabulary.get(column.heading, ()))
            choices.append((column.key, value, f"{column.heading * has_heading} {word}"))
    return choices


@pytest.mark.slow
def test_any_two_choices_of_any_register_can_be_crossed() -> None:
    crossed, missed = 0, []
    for register in QUERY_REGISTERS.values():
        for row, column in combinations(labels_of_choices(register), 2):
            if row[0] != column[0]:
                crossed += 1
                code = Query(register, {row[0]: [row[1]], column[0]: [column[1]]}).code
                labels = [register.subject, row[2], column[2]]
                if code not in {one.code for one in read_queries(labels, must_name_rows=True)}:
                    missed.append(labels)
    assert crossed > 1000
    assert missed == []

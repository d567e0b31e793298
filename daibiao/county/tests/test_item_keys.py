"""A figure is an item of the county's sheet only if the townships' values give the county's."""

import pytest

from daibiao.county.sheet_items import item_of_key
from daibiao.figures.codes import figure_of

WOMEN = "query.deputies@sex=female"


@pytest.mark.parametrize(
    ("key", "is_item"),
    [
        ("training.sessions", True),
        ("suggestions.received@topic=roads", True),
        (WOMEN, True),
        (f"{WOMEN}@against=share_of.query.deputies", True),
        (f"{WOMEN}@against=share_of.deputies.persons@township=青山镇", False),
        ("training.attendances@against=training.sessions", False),
        ("training.sessions@as=days", False),
        ("training.sessions@against=last_year", False),
        ("training.sessions@township=青山镇", False),
        ("opinions.received@of=deputy.1", False),
        ("opinions.received@village=" + "村" * 200, False),
    ],
)
def test_which_figures_are_items(key: str, *, is_item: bool) -> None:
    assert figure_of(key)
    assert (item_of_key(key) is not None) is is_item


def test_an_own_item_has_its_name_and_unit_from_its_key() -> None:
    item = item_of_key("own.修路（公里）")
    assert item
    assert (item.name, item.unit, item.figure) == ("修路", "公里", None)
    assert [item_of_key(key) for key in ("own. ", "query.nothing")] == [None, None]

"""Which home is the town's own."""

import pytest

from daibiao.core.places.models import Home
from daibiao.records.homes.membership import is_town_level


@pytest.mark.parametrize(
    ("name", "level", "village", "expected"),
    [
        ("镇机关代表之家", "", None, True),
        ("笋岩乡人民政府人大代表之家", "", None, True),
        ("城关街道代表联络站", "", None, True),
        ("镇机关“人大代表之家”", "", None, True),
        ("青山镇柳湾村代表之家", "", None, False),
        ("镇机关代表之家", "village", None, False),
        ("集镇代表联络站", "", 1, False),
        ("中心站", "township", 1, True),
    ],
)
def test_a_home_without_a_type_is_known_by_its_name(
    name: str, level: str, village: int | None, *, expected: bool
) -> None:
    assert is_town_level(Home(name=name, level=level, village_id=village)) is expected

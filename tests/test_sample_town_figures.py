"""A clerk's folder goes in, and every figure is true, adds up, and knows the lines it came from."""

from __future__ import annotations

from datetime import date

import pytest

from daibiao.core.places.models import Township
from daibiao.figures.catalogue import FIGURES
from daibiao.figures.count import count
from daibiao.figures.rows import list_counted_rows
from daibiao.lib.periods import Period
from daibiao.ops.commands import rows
from daibiao.ops.commands.figures import as_json
from daibiao.ops.row_origins import find_origins
from tests.support import truth
from tests.support.towns import Imported


@pytest.mark.django_db
@pytest.mark.parametrize("code", truth.ONE_TOWN)
def test_every_figure_of_a_clerks_folder_is_true_and_proven(
    code: str, sample_towns: dict[str, Imported]
) -> None:
    document = truth.read(code, "truth.json")
    alone = Township.objects.filter(pk=sample_towns[code].here.pk)
    period = Period(*map(date.fromisoformat, document["period"]))
    counted = count(alone, period)
    expected = {figure["code"]: figure["value"] for figure in document["figures"]}
    assert {code: as_json(counted[code].value) for code in expected} == expected
    for figure in FIGURES:
        behind = list(list_counted_rows(figure, alone, period))
        assert rows.recount_matches(counted[figure.code], behind), figure.code
        if figure.source.register:
            assert set(find_origins(behind)) == {row.id for row in behind}, figure.code

"""The figures on the boards of the demo town are those of 统计数据."""

import pytest
from django.test import Client
from django.utils import timezone

from daibiao.core.people.models import User
from daibiao.papers.walls.queries import open_homes
from daibiao.papers.walls.wall import Walls
from daibiao.text.documents.boards import BoardKind

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


@pytest.mark.usefixtures("story")
def test_each_figure_on_the_demos_boards_equals_the_one_on_its_page() -> None:
    user, clerk = User.objects.get(username="maxiaoyun"), Client()
    clerk.force_login(user)
    homes = open_homes(user.identities.get().township)[:2]  # type: ignore[arg-type]
    walls = Walls(homes, timezone.localdate(), "")
    counts = [
        count
        for home in homes
        for board in walls.boards(home, 2025, [BoardKind.ROSTER, BoardKind.WORK])
        for count in getattr(board.content, "counts", ())
        if count.code
    ]
    assert len(counts) > 10
    for count in counts:
        assert clerk.get(f"/figures/{count.code}/").context["line"].now.value == count.number

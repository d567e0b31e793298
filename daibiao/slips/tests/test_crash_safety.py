"""The server is killed while people speak: what was acknowledged is there, nothing twice."""

from __future__ import annotations

from daibiao.ops.tests.test_serving import environ, free_port
from tests.support.crowd import FOUND, Crowd, daibiao

__all__ = ["environ"]
WORDS = 60


def test_every_acknowledged_word_is_there_once(environ: dict[str, str]) -> None:
    daibiao(environ, "init")
    crowd = Crowd(free_port(), environ)
    crowd.ask(FOUND)
    crowd.run(words=WORDS, clients=20, kills=1)
    kept, opinions, photos, rows = crowd.kept()
    assert kept == {slip: words for words, slip in crowd.acknowledged.items()}
    assert (len(kept), opinions) == (WORDS, WORDS)
    assert photos == rows == WORDS // 10
    assert crowd.kills == 1

"""Report imports of which only a part was written."""

from __future__ import annotations

from collections.abc import Iterator

from daibiao.exchange.importing.interrupted import describe_incomplete, incomplete_batches


def check_interrupted_imports() -> Iterator[str]:
    """Yield one message for each batch that has to be imported again."""
    for batch in incomplete_batches():
        if message := describe_incomplete(batch):
            yield f"{batch.township}{message}"

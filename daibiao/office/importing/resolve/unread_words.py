"""Ask about rows that an unassigned column describes as failed or not carried out."""

from collections import defaultdict
from collections.abc import Iterator

from daibiao.office.importing.layouts.parsers.unmapped_columns import says_failure
from daibiao.office.importing.plan.guesses import GuessKind, TableGuess, guess_key
from daibiao.office.parsing.lines import ImportPage, LineStanding, UnreadColumn
from daibiao.records.catalogue import BY_CODE

TAKE_ALL = "各行都登记"


def find_unread_words(page: ImportPage) -> Iterator[TableGuess]:
    """Yield a question about the rows that an unassigned column marks as failed, per column."""
    if BY_CODE[page.register or ""].state:
        return  # where a matter has a state of its own, a failure is no reason to leave it out
    for column in page.unread:
        failures = [word for word, _ in column.words if says_failure(column.heading, word)]
        rows = _counted_rows(page, column) if failures else {}
        if failures := [word for word in failures if word in rows]:
            yield _guess(page, column, rows, failures)


def _counted_rows(page: ImportPage, column: UnreadColumn) -> dict[str, list[int]]:
    """Return the row numbers at which each word of a column occurs, for confirmed rows only."""
    words = {f"{column.label}：{word}": word for word, _ in column.words}
    rows: dict[str, list[int]] = defaultdict(list)
    for line in page.lines:
        if line.standing is LineStanding.CONFIRMED:
            for cell in words.keys() & line.unmapped_cells:
                rows[words[cell]].append(line.row)
    return dict(rows)


def _guess(
    page: ImportPage, column: UnreadColumn, rows: dict[str, list[int]], failures: list[str]
) -> TableGuess:
    counts = "、".join(f"{word}（{count}行）" for word, count in column.words)
    groups = [failures, *([word] for word in failures)]
    leaves_out = {
        f"不登记“{'”“'.join(words)}”的行": [row for word in words for row in rows[word]]
        for words in groups
    }
    return TableGuess(
        GuessKind.UNREAD_WORDS,
        # A new word of failure is a new question.
        guess_key(GuessKind.UNREAD_WORDS, page.register, column.heading, sorted(failures)),
        f"“{column.heading}”一列记入备注：{counts}。写“{'”“'.join(failures)}”的行还算数吗？",
        (*leaves_out, TAKE_ALL),
        f"A{min(map(min, rows.values()))}",
        subject=column.heading,
        rows=[row for word in failures for row in rows[word]],
        leaves_out=leaves_out,
    )

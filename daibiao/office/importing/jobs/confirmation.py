"""Store the user's replies to assumptions about a table; accept the others on writing.

Both are kept among the job's answers, which the written batch remembers for later imports.
"""

from collections.abc import Collection, Mapping
from typing import Any

from daibiao.core.registers.author import Author
from daibiao.office.importing.jobs.answers import NotUnderstood
from daibiao.office.importing.jobs.lifecycle import save_answers
from daibiao.office.importing.models.jobs import ImportJob, JobSheet
from daibiao.office.importing.plan.guesses import GuessKind, SettledBy
from daibiao.office.importing.resolve.decisions import all_rows_place

CONFIRMED = "已确认"


def general_answers(job: ImportJob) -> dict[str, str]:
    """Return the clerk's replies that apply to no single row, by question key."""
    return {key: reply for _, _, row, key, reply in job.answers if not row}


def is_assumed(guess: Mapping[str, Any]) -> bool:
    """Return whether the preview applies a preselected choice that no user has confirmed."""
    if guess["code"] == GuessKind.CHANGE_DAY:
        return bool(guess["settled_by"] != SettledBy.USER and guess["answer"])
    return bool(guess["settled_by"] == SettledBy.PAGE)


def save_replies(
    *, job: ImportJob, pages: Collection[JobSheet], replies: Mapping[str, str], by: Author
) -> bool:
    """Store the clerk's replies to the assumptions made about a table.

    Returns whether any differs from the choice in force. Raises NotAllowed, NotNow, NotUnderstood.
    """
    answers = []
    for guess in (guess for page in pages for guess in page.guesses):
        reply = replies.get(guess["question"], "")
        if reply and reply not in guess["choices"]:
            raise NotUnderstood("请从列出的答复里选一个。")
        if reply and reply != guess["answer"]:
            answers.append((*all_rows_place(guess["question"]), reply))
    return bool(save_answers(job=job, answers=answers, by=by))


def accept_preview(*, job: ImportJob, by: Author) -> None:
    """Accept the headings, words and assumptions of every table as the preview shows them.

    Raises NotAllowed, NotNow.
    """
    accepted: dict[str, str] = {}
    for page in job.sheets.filter(round=job.round).exclude(register=""):
        accepted |= dict.fromkeys(page.summary.get("new_marks", ()), CONFIRMED)
        accepted |= {
            guess["question"]: guess["answer"] for guess in page.guesses if is_assumed(guess)
        }
    answers = [(*all_rows_place(key), reply) for key, reply in accepted.items()]
    save_answers(job=job, answers=answers, by=by, outdates_preview=False)

"""Word import questions with the file's own column headings."""

from collections.abc import Collection
from typing import Any

from daibiao.office.importing.jobs.answers import questions_like
from daibiao.office.importing.models import JobQuestion
from daibiao.records.catalogue import BY_CODE


def format_question(question: JobQuestion) -> str:
    """Return the question's message with the file's heading in place of the register's."""
    heading, message = (
        "".join(question.heading.split()).rstrip("：:"),
        str(question.told["message"]),
    )
    if question.told.get("only_choices") or question.told.get("is_guess"):
        return message
    columns = BY_CODE[question.register].columns
    register_heading = next(
        (f"“{c.heading}”" for c in columns if c.field == question.told["field"]), ""
    )
    if heading and register_heading and register_heading in message:
        return message.replace(register_heading, f"“{heading}”", 1)
    return f"{heading}：{message}" if heading and not message.startswith(heading) else message


def add_question_texts(questions: Collection[Any]) -> None:
    """Set the display text `words`, and `has_alike` if others are similar, on each question."""
    for question in questions:
        question.has_alike = len(questions_like(question, questions)) > 1
        question.words = format_question(question)

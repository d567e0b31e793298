"""Write what is left to do in a stored paper into its Word file, as comments."""

from collections.abc import Iterator
from contextlib import suppress

from daibiao.lib.refusal import Refused
from daibiao.papers.reports.export.pictures import pictures_of
from daibiao.papers.reports.export.typeset import paper_of
from daibiao.papers.reports.export.word_files import filled_file
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.review.paper_review import PaperReview
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.review.todo_list import TodoKind, list_todos
from daibiao.papers.reports.review.value_rows import ValueState
from daibiao.text.documents import docx
from daibiao.text.documents.word_comments import Annotation, NotCommentable, add_comments


def commented_file(report: Report) -> bytes:
    """Return the report as a Word file, its original if possible, with each to-do as a comment."""
    review = review_of(report)
    draft, annotations = review.draft, [*_annotations(review)]
    with suppress(Refused, NotCommentable):
        if package := filled_file(report, draft):
            return add_comments(package, draft.text, annotations)
    paper = paper_of(draft, pictures=pictures_of(report, draft))
    return add_comments(docx.write(paper), draft.text, annotations)


def _annotations(review: PaperReview) -> Iterator[Annotation]:
    """Yield Word comments on the to-dos and unchecked values; never the chairperson's."""
    for item in (todo for todo in list_todos(review) if todo.kind is not TodoKind.COMMENT):
        start, end = item.spans[0] if item.spans else (item.start, item.start + 1)
        level = {TodoKind.ERROR: "不符", TodoKind.BLANK: "待填"}.get(item.kind, "请看一看")
        yield Annotation(start, end, f"{level}：{item.message or '这里还空着'}。")
    if rows := [row for row in review.rows if row.state is ValueState.NOT_COMPARED]:
        words = "、".join(row.words for row in rows)
        message = f"全文有{len(rows)}处没能同台账核对，请自行查实：{words}。"
        yield Annotation(rows[0].start, rows[0].end, message)

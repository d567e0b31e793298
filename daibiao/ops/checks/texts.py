"""Health check of drafts and templates: masks that were stored in place of words."""

from collections.abc import Iterator

from daibiao.lib.starred_text import find_masks
from daibiao.papers.reports.export.templates import text_of_template
from daibiao.papers.reports.models import Report, Template
from daibiao.papers.reports.queries import draft_of_report

MAX_QUOTED = 5


def check_stored_masks() -> Iterator[str]:
    """Yield one message for each draft or template that holds starred names or telephones."""
    for report in Report.objects.select_related("township", "county").iterator():
        if masks := _quote_masks(draft_of_report(report).text):
            yield f"{report.place}的文稿《{report.name}》里存有星号：{masks}。请干事对照原稿改正。"
    for template in Template.objects.select_related("township", "county").iterator():
        if masks := _quote_masks(text_of_template(template)):
            place = template.township or template.county
            yield f"{place}的模板《{template.name}》里存有星号：{masks}。请重新上传原来的文件。"


def _quote_masks(text: str) -> str:
    return "、".join([*dict.fromkeys(find_masks(text))][:MAX_QUOTED])

"""Messages about the earlier report from which a new one was started."""

from django.contrib import messages
from django.http import HttpRequest

from daibiao.papers.reports.checking.house_style import house_style
from daibiao.papers.reports.creation import ReportStart
from daibiao.papers.reports.drafts.parsing import UploadedReport
from daibiao.papers.reports.export.own_file import hidden_content_notice
from daibiao.papers.reports.queries import period_of
from daibiao.papers.reports.uploads.renewing.cleanup import is_cut_out
from daibiao.text.documents.reader_runs import HIDDEN
from daibiao.text.proofreading.facts import HouseStyle
from daibiao.text.proofreading.run import find_debris
from daibiao.text.prose.normalization.tidy import tidy_text


def add_past_report_messages(
    request: HttpRequest, start: ReportStart, past: UploadedReport
) -> None:
    """Warn of a different period length, and of what was tidied, removed or not imported."""
    if start.earlier and not period_of(start.earlier).is_about_as_long_as(start.period):
        messages.warning(request, "原来那份写的时间长短不同，请核对标题和正文里说时间的话。")
    if start.township and start.words and start.is_of_this_year and start.job.renews is not False:
        messages.warning(request, "这是别处今年的稿子，其中的数已按本单位的台账换过。")
    tidy = tidy_text(start.words)
    if (done := tidy.done) and not start.word_file:
        messages.info(request, f"原稿的格式已经整理：{'，'.join(done)}。请留意分段是否正确。")
    if removed := _removed_debris(start, tidy.text):
        messages.warning(request, f"已去掉原稿里的网页残留和杂物：{'、'.join(removed)}。")
    if past.notice:
        messages.warning(request, past.notice)
    if past.is_word_file and not start.word_file:
        messages.warning(request, "这个文件带有宏等内容，不能填回原文件。请另存为 .docx 后再试。")
    if start.word_file:
        if kept := [thing for thing in past.left_out if not thing.startswith(HIDDEN)]:
            messages.info(
                request, f"原文件中的{'、'.join(kept)}不在正文里显示，导出 Word 时仍在原处。"
            )
        if notice := hidden_content_notice(past.package):
            messages.info(request, notice)
    elif left_out := past.left_out:
        messages.warning(request, f"原文件中有{'、'.join(left_out)}没有带过来，需要的请自行补上。")


def _removed_debris(start: ReportStart, text: str) -> list[str]:
    """Quote, once each, the passages that drafting cuts out of the tidied text."""
    if not text or start.word_file:
        return []
    style = house_style(start.township) if start.township else HouseStyle()
    removed = filter(is_cut_out, find_debris(text, style))
    return list(dict.fromkeys(f"“{finding.quote.strip()}”" for finding in removed))

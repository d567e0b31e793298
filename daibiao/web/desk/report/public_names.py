"""Let the clerk say which possible names to mask, before a paper goes to the public."""

from django import forms

from daibiao.core.people.visibility import may_see_all
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.writing.sheet.doubts import DoubtfulWord
from daibiao.papers.reports.writing.sheet.public_text import PublicText
from daibiao.text.prose.name_tagger.names import is_tagger_available
from daibiao.web.desk.access import Desk
from daibiao.web.form_input import ListField, describe_errors


class PublicNamesForm(forms.Form):
    """The possible names listed before a report goes public (`word`), and those to mask."""

    word = ListField(forms.CharField(max_length=400), label="像姓名的词", required=False)
    masked = ListField(forms.CharField(max_length=400), label="遮去的词语", required=False)

    def store(self, desk: Desk, report: Report, text: PublicText) -> None:
        """Save which of the listed words are names to mask. Raises Refused, NotAllowed."""
        if not self.is_valid():
            raise Refused(describe_errors(self))
        listed, masked = self.cleaned_data["word"], self.cleaned_data["masked"]
        if listed and report.township:
            text.store_answers(town=report.township, listed=listed, masked=masked, by=desk.author)


def words_to_clear(desk: Desk, report: Report, text: PublicText) -> list[DoubtfulWord]:
    """Return the possible names for the town's clerk to review; for others they stay masked."""
    is_clerk = report.township_id is not None and may_see_all(desk.author, report.township_id)
    return text.words if is_clerk and is_tagger_available() else []

"""The totals at the end of the table of news items, for the clerk to confirm or raise."""

from django import forms
from django.http import QueryDict

from daibiao.core.registers.author import Author
from daibiao.papers.reports.writing.facts.material import state_facts
from daibiao.papers.reports.writing.facts.store import ReportFacts
from daibiao.papers.reports.writing.facts.totals_to_confirm import LEFT_BLANK, open_totals

MAX_COUNT = 9999


class TotalsForm(forms.Form):
    """One field for each total that no ledger gives, named by its figure's code."""

    def __init__(self, data: QueryDict | None, facts: ReportFacts) -> None:
        super().__init__(data)
        self.scope = facts.scope
        left_blank = facts.answer(LEFT_BLANK).split()
        totals = open_totals(facts)
        self._counted = {total.figure.code for total in totals if total.least}
        for total in totals:
            figure, least = total.figure, f"{total.least}{total.figure.unit}"
            known = f"信息稿里有{least}"
            if total.is_from_receptions:
                known = f"接待时收集了{least}，走访、调研时收集的请加上"
            proposed = None if figure.code in left_blank else total.least or None
            self.fields[figure.code] = forms.IntegerField(
                label=f"{figure.name}（{figure.unit}）",
                help_text=known if total.least else "",
                initial=proposed if total.confirmed is None else total.confirmed,
                min_value=total.least,
                max_value=MAX_COUNT,
                required=False,
                error_messages={"min_value": f"已经登记了{least}，不能更少。"},
            )

    def store(self, by: Author) -> None:
        """Raises NotAllowed."""
        values = {code: "" if n is None else str(n) for code, n in self.cleaned_data.items()}
        emptied = (code for code in values if not values[code] and code in self._counted)
        values[LEFT_BLANK] = " ".join(emptied)
        state_facts(scope=self.scope, values=values, by=by)

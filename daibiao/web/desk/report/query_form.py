"""The selects with which the clerk narrows a count herself: the query that a model would write."""

from django import forms
from django.http import QueryDict

from daibiao.figures.codes import figure_of
from daibiao.figures.measure import Aggregation
from daibiao.figures.register_queries.columns import UNTIL, DayColumn
from daibiao.figures.register_queries.offers import RegisterOffer
from daibiao.figures.register_queries.query import MAX_CONDITIONS, Query
from daibiao.papers.reports.assistant.linking.queries import offers_of
from daibiao.papers.reports.checking.paper_reader import PaperReader

REGISTER = "count"  # the parameter that names the register


class QueryForm(forms.Form):
    """The choices of each column in use, and a range for each column of days."""

    use_required_attribute = False

    def __init__(self, offer: RegisterOffer, data: QueryDict | None = None) -> None:
        super().__init__(data, prefix="q", auto_id=False)
        self.offer = offer
        measures = [("", "条数")]
        measures += ((f"sum {one.field}", f"{one.heading}合计") for one in offer.summed)
        measures += ((f"distinct {one.field}", f"几个{one.heading}") for one in offer.distinct)
        self.fields["measure"] = forms.ChoiceField(
            label="数什么",
            choices=measures,
            required=False,
            widget=forms.Select({"class": "form-select"}),
        )
        for offered in offer.columns:
            column = offered.column
            if isinstance(column, DayColumn):
                for name, word in zip(self._ends_of(column.key), "从到", strict=True):
                    widget = forms.DateInput({"type": "date", "class": "form-control"})
                    label = column.heading + word
                    self.fields[name] = forms.DateField(label=label, required=False, widget=widget)
            else:
                self.fields[column.key] = forms.MultipleChoiceField(
                    label=column.heading,
                    choices=[*offered.labels.items()],
                    required=False,
                    widget=forms.CheckboxSelectMultiple,
                )

    def _ends_of(self, key: str) -> tuple[str, str]:
        """Return the names of the two fields for a column of days."""
        prefix = "" if key == self.offer.register.source.day else f"{key}_"
        return f"{prefix}first", f"{prefix}last"

    def query(self, reader: PaperReader) -> Query:
        """Return what the valid form asks. A missing end of the days is that of the period."""
        cleaned, register = self.cleaned_data, self.offer.register
        conditions = {key: cleaned[key] for key in register.columns if cleaned.get(key)}
        period = reader.period.book.facts.scope.period
        for key in register.columns:
            first, last = map(cleaned.get, self._ends_of(key))
            if first or last:
                conditions[key] = [f"{first or period.first}{UNTIL}{last or period.last}"]
        how, _, field = cleaned["measure"].partition(" ")
        return Query(register, conditions, Aggregation(how) if how else Aggregation.COUNT, field)


def asked_query(reader: PaperReader, data: QueryDict) -> tuple[QueryForm | None, str]:
    """Return the form that was sent, if any, and the code of its query; "" if it has none."""
    offers = offers_of(reader.period.book.facts)
    chosen = next((one for one in offers if one.register.key == data.get(REGISTER)), None)
    form = QueryForm(chosen, data) if chosen else None
    if form is None or not form.is_valid():
        return form, ""
    code = form.query(reader).code
    if figure_of(code) is None:
        form.add_error(None, f"开始的日期不能晚于结束的日期，条件最多选{MAX_CONDITIONS}个。")
        return form, ""
    total = reader.period.book.facts.assessed(code)
    if total.value is None:
        form.add_error(None, f"数不出来：{total.note or '台账记得不全'}。")
    return form, code

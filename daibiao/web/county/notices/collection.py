"""收一次数: ask the townships for some items of one period, and go to the sheet that holds them."""

from typing import Any

from django import forms
from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from daibiao.county.models import Enclosure
from daibiao.county.request_answers import asked_items, read_form
from daibiao.county.request_periods import describe_period, name_with_year, period_above
from daibiao.county.sheet_blocks import MAX_ITEMS
from daibiao.county.sheet_items import SheetItem
from daibiao.lib.periods import Period
from daibiao.lib.refusal import Refused
from daibiao.lib.sheets import read_bytes
from daibiao.papers.reports.periods import month_spans, spans_of
from daibiao.web.county.access import CountyContext, get_county_context
from daibiao.web.county.notices.views import NoticeForm, try_send
from daibiao.web.county.views import find_group
from daibiao.web.form_input import posted_data, status_of

MAX_NAME_CHARS = 80  # of a file's name in a title


class CollectionForm(NoticeForm):
    """A notice of which only the period and the items, or an uploaded form, must be given."""

    def __init__(self, here: CountyContext, sent: QueryDict | None, files: Any = None) -> None:
        super().__init__(here, sent, files)
        years = sorted({here.year, timezone.localdate().year})
        usual = {here.year: here.spans[0].period}
        self.spans = {
            f"{year}-{span.key}": span
            for year in years
            for span in (
                *spans_of(year, usual.get(year, Period.year(year)), ()),
                *month_spans(year),
            )
        }
        names = [
            (key, one.name if one.title in one.name else one.title)
            for key, one in self.spans.items()
        ]
        self.fields["span"] = forms.ChoiceField(
            label="期间", required=False, choices=[("", "请选择"), *names]
        )
        for name in ("title", "words"):
            self.fields[name].required = False
        for name in ("span", "items"):
            vars(self.fields[name])["one_of_two"] = True  # not labelled as optional

    def clean(self) -> dict[str, Any]:
        cleaned = self.cleaned_data
        if self.has_list:
            name = cleaned["table"].name.rpartition(".")[0][:MAX_NAME_CHARS]
            cleaned["title"] = cleaned.get("title") or f"关于报送《{name}》的通知"
            cleaned["words"] = cleaned.get("words") or "请填好附件里的表后交回。"
            return cleaned | {"first": None, "last": None}
        of_form = self._read_own_form()
        if self.errors:
            return cleaned
        span = self.spans.get(cleaned["span"])
        period = span.period if span else of_form
        first, last = cleaned["first"], cleaned["last"]
        if first or last:
            period = Period(first, last) if first and last and first <= last else None
        if period is None:
            self.add_error("span", "请选期间；自己定的，起始日和截至日都要填，起始日在前。")
        elif of_form and of_form != period:
            self.add_error("span", f"表上写的是{describe_period(of_form)}，和选的期间不同。")
        else:
            name = name_with_year(period)
            cleaned["title"] = cleaned["title"] or f"关于报送{name}数字的通知"
            cleaned["words"] = cleaned["words"] or f"请报送{describe_period(period)}的数字。"
            cleaned |= {"first": period.first, "last": period.last}
        return cleaned

    def _read_own_form(self) -> Period | None:
        """Check that there are items, and return the period that the form names, if any."""
        table, period = self.cleaned_data.get("table"), None
        count = len([*filter(str.strip, self.cleaned_data.get("items", "").splitlines())])
        if table:
            form = Enclosure(name=table.name, content=table.read())
            table.seek(0)
            try:
                count = len(read_form(form))
                sheets = read_bytes(bytes(form.content), name=form.name).sheets
            except Refused as error:
                self.add_error("table", str(error))
                return None
            named = (period_above(one, self.here.year) for one in sheets if not one.hidden)
            period = next(filter(None, named), None)
        if not 0 < count <= MAX_ITEMS:
            where = f"“{table.name}”的表头里读到" if table else "写了"
            self.add_error(
                "table" if table else "items", f"{where}{count}个项目，要有1到{MAX_ITEMS}个。"
            )
        return period


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def start_collection(request: HttpRequest) -> HttpResponse:
    """The items start as those of the group `?of=`, or else as the last collection's."""
    office = get_county_context(request)
    form = CollectionForm(office, posted_data(request), request.FILES or None)
    if request.method == "POST" and form.is_valid() and try_send(form, office):
        if form.has_list:
            return redirect("county-notice", pk=form.instance.pk)
        return redirect(f"{reverse('county')}?notice={form.instance.pk}")
    items = asked_items(office.collections[0]) if office.collections else []
    if group := request.GET.get("of"):
        items = [*map(SheetItem.of_figure, find_group(group).figures)]
    form.initial["items"] = "\n".join(item.heading for item in items)
    if office.span and (group == "election" or office.span != office.spans[0]):
        form.initial["span"] = f"{office.year}-{office.span.key}"
    context = {"here": office, "form": form}
    return render(request, "county/notices/collect.html", context, status=status_of(form))

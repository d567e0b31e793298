"""What strange words of clerks mean: one township has said it, the county tells the others."""

from __future__ import annotations

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.http import require_http_methods

from daibiao.exchange.examining.shared_words import (
    WordMeaning,
    collect_county_answers,
    hand_down,
    handed_down,
    withdraw_county_word,
)
from daibiao.exchange.importing.remembering import newest_plans, share_plan, unshare_plan
from daibiao.exchange.models import CountyPlan
from daibiao.web.county.access import CountyOffice, county_of


@require_http_methods(["GET", "HEAD", "POST"])
def words(request: HttpRequest) -> HttpResponse:
    here = county_of(request)
    if (saved := request.POST.get("share", "")[:18]).isdecimal():
        share_plan(county=here.county, saved=int(saved), by=here.author)
        messages.success(request, "这份读法供全县各乡镇共用了。")
        return redirect("county-words")
    if (shared := request.POST.get("unshare", "")[:18]).isdecimal():
        unshare_plan(county=here.county, shared=int(shared), by=here.author)
        messages.success(request, "这份读法已收回。")
        return redirect("county-words")
    return _words(request, here)


def _words(request: HttpRequest, here: CountyOffice) -> HttpResponse:
    held, meanings = handed_down(here.county), collect_county_answers(here.county)
    open_ones = {_key(meaning): meaning for meaning in meanings if meaning not in held.values()}
    if request.method == "POST":
        gone = request.POST.get("gone", "")
        if gone.isdecimal():
            withdraw_county_word(county=here.county, word=int(gone), by=here.author)
            messages.success(request, "收回了，各乡镇以后自己认。")
            return redirect("county-words")
        chosen = [open_ones[key] for key in request.POST.getlist("word") if key in open_ones]
        if chosen:
            number = hand_down(county=here.county, words=chosen, by=here.author)
            messages.success(request, f"{number} 个写法供全县各乡镇共用了。")
        else:
            messages.error(request, "还没有选。请在要共用的写法前面打勾。")
        return redirect("county-words")
    context = {
        "here": here,
        "plans": [p for p in newest_plans(batch__township__county=here.county) if p.plan],
        "shared_plans": CountyPlan.objects.filter(county=here.county).defer("plan"),
        "held": [(pk, meaning.in_words()) for pk, meaning in held.items()],
        "shared_words": [
            (key, meaning.in_words(), meanings[meaning]) for key, meaning in open_ones.items()
        ],
    }
    return render(request, "county/rules/words.html", context)


def _key(meaning: WordMeaning) -> str:
    return f"{meaning.mark}={meaning.value}"

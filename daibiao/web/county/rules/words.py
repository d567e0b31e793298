"""Share one township's import plans and word meanings with the whole county."""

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
    office = county_of(request)
    if (saved := request.POST.get("share", "")[:18]).isdecimal():
        share_plan(county=office.county, saved=int(saved), by=office.author)
        messages.success(request, "这份读法供全县各乡镇共用了。")
        return redirect("county-words")
    if (shared := request.POST.get("unshare", "")[:18]).isdecimal():
        unshare_plan(county=office.county, shared=int(shared), by=office.author)
        messages.success(request, "这份读法已收回。")
        return redirect("county-words")
    return _handle_meanings(request, office)


def _handle_meanings(request: HttpRequest, office: CountyOffice) -> HttpResponse:
    shared_meanings, meanings = handed_down(office.county), collect_county_answers(office.county)
    unshared = {
        _key(meaning): meaning for meaning in meanings if meaning not in shared_meanings.values()
    }
    if request.method == "POST":
        withdrawn_key = request.POST.get("gone", "")
        if withdrawn_key.isdecimal():
            withdraw_county_word(county=office.county, word=int(withdrawn_key), by=office.author)
            messages.success(request, "收回了，各乡镇以后自己认。")
            return redirect("county-words")
        chosen = [unshared[key] for key in request.POST.getlist("word") if key in unshared]
        if chosen:
            number = hand_down(county=office.county, words=chosen, by=office.author)
            messages.success(request, f"{number} 个写法供全县各乡镇共用了。")
        else:
            messages.error(request, "还没有选。请在要共用的写法前面打勾。")
        return redirect("county-words")
    context = {
        "here": office,
        "plans": [p for p in newest_plans(batch__township__county=office.county) if p.plan],
        "shared_plans": CountyPlan.objects.filter(county=office.county).defer("plan"),
        "held": [(pk, meaning.in_words()) for pk, meaning in shared_meanings.items()],
        "shared_words": [
            (key, meaning.in_words(), meanings[meaning]) for key, meaning in unshared.items()
        ],
    }
    return render(request, "county/rules/shared_words.html", context)


def _key(meaning: WordMeaning) -> str:
    return f"{meaning.mark}={meaning.value}"

"""通知和资料: send announcements and handouts to deputies, and see who has answered."""

from collections import Counter
from collections.abc import Iterator, Sequence
from hashlib import sha256
from http import HTTPStatus
from typing import Any

from django import forms
from django.contrib import messages
from django.db.models import prefetch_related_objects
from django.http import Http404, HttpRequest, HttpResponse, QueryDict
from django.shortcuts import get_object_or_404, redirect, render
from django.utils import timezone
from django.views.decorators.http import require_http_methods

from daibiao.core.files.actions import IncomingFile
from daibiao.core.notifications.actions import Recalled, enabled_channels, send_out
from daibiao.core.notifications.models import Channel, Means, Notice
from daibiao.core.notifications.queries import left_in_month
from daibiao.core.notifications.rules import count_sms_segments, is_quiet
from daibiao.core.people.models import Identity, Person, Role
from daibiao.core.people.queries import mandates_in_office
from daibiao.core.people.visibility import may_see_all
from daibiao.core.registers.public_numbers import is_public
from daibiao.county.models import Enclosure
from daibiao.county.table_requests import enclosure_for
from daibiao.lib.id_numbers import find_id_numbers, mask_of
from daibiao.lib.personal_numbers import FoundNumber
from daibiao.lib.refusal import Refused
from daibiao.office.dossier.distribution import distribute_file, send_announcement, withdraw
from daibiao.office.dossier.models import Announcement, Handout
from daibiao.office.dossier.notified import Group, Reach, group_recipients, notice_key
from daibiao.office.entries.public_numbers import declare_public
from daibiao.records.catalogue.reader import OTHER_OFFICE, Reader
from daibiao.records.events.models import Event, EventKind
from daibiao.records.events.queries import CALLED
from daibiao.web.desk.access import Desk, get_desk, must_write
from daibiao.web.form_input import PresenceField, posted_data
from daibiao.web.site import site_url

MAX_ANNOUNCEMENTS = 20
MARK_LENGTH = 16
REACH_WORDS = {
    Reach.NOTIFIED: "已通知{}位代表",
    Reach.WAITING: "{}位的短信等着发，结果请看下面的名单",
    Reach.FAILED: "{}位的短信没有发出，请电话通知",
    Reach.UNREACHED: "另有{}位在手机上看不到，请发到微信群或者电话通知",
}


class AnnouncementForm(forms.Form):
    text = forms.CharField(label="通知内容", max_length=2000, widget=forms.Textarea({"rows": 4}))
    asks_sign_up = forms.BooleanField(label="请代表报名", required=False)
    # The buttons beside the warnings. Each holds the mark of the warnings that it answers.
    anyway = forms.CharField(required=False, widget=forms.HiddenInput)
    keep_numbers = forms.CharField(required=False, widget=forms.HiddenInput)

    def __init__(self, *args: Any, desk: Desk, phones_connect: bool) -> None:
        super().__init__(*args)
        self.desk = desk
        self.warnings: list[str] = []
        self.numbers: list[FoundNumber] = []
        in_office = mandates_in_office(timezone.localdate()).values("person")
        self.everyone = Person.objects.filter(township=desk.town, pk__in=in_office)
        accounts = Identity.objects.filter(role=Role.DEPUTY, user__is_active=True)
        with_account = self.everyone.filter(pk__in=accounts.values("person"))
        self.readers = {*with_account.values_list("pk", flat=True)} if phones_connect else set()
        self.gateways = [
            channel for channel in enabled_channels(desk.town) if channel.means == Means.SMS
        ][:1]
        self.fields["deputies"] = forms.ModelMultipleChoiceField(
            self.everyone, label="发给", required=False, widget=forms.CheckboxSelectMultiple
        )
        if self.gateways:
            self.fields["by_sms"] = forms.BooleanField(
                label="同时把通知内容用短信发给代表",
                required=False,
                help_text=_describe_limits(self.gateways[0]),
            )

    @property
    def mark(self) -> str:
        return sha256("\n".join(self.warnings).encode()).hexdigest()[:MARK_LENGTH]

    @property
    def may_keep_numbers(self) -> bool:
        return bool(self.numbers) and may_see_all(self.desk.author, self.desk.town.pk)

    def clean(self) -> None:
        """Ask once about whatever would make the notice arrive otherwise than it was typed."""
        if self.errors:
            return
        data = self.cleaned_data
        self.deputies = list(data["deputies"] or self.everyone)
        self.numbers = list(find_id_numbers(data["text"], is_public))
        self.warnings = [
            f"{found.written}像身份证号或银行卡号，代表看到的将是{mask_of(found)}。"
            for found in self.numbers
        ]
        if data.get("by_sms"):
            self.warnings += _sms_warnings(self.gateways[0], self._sms_text(), len(self._phones()))
        if self.warnings and self.mark not in {data["anyway"], data["keep_numbers"]}:
            raise forms.ValidationError(["通知还没有发出。", *self.warnings])

    def _sms_text(self) -> str:
        return f"{self.desk.town}人大通知：{self.cleaned_data['text']}"

    def _phones(self) -> list[str]:
        return sorted({person.phone for person in self.deputies} - {""})

    def send(self, desk: Desk) -> str:
        data = self.cleaned_data
        if data["keep_numbers"] and self.may_keep_numbers:
            for found in self.numbers:
                declare_public(digits=found.digits, township=desk.town.pk, by=desk.author)
        row = Announcement(
            township=desk.town,
            text=data["text"],
            asks_sign_up=data["asks_sign_up"],
            sent_on=timezone.localdate(),
        )
        send_announcement(announcement=row, deputies=self.deputies, by=desk.author)
        if data.get("by_sms"):
            notice = Notice(township=desk.town, key=notice_key(row), words=self._sms_text())
            send_out(notice=notice, channels=self.gateways, phones=self._phones())
        prefetch_related_objects([row], "recipients__deputy")
        return _describe_reach(group_recipients([row], self.readers)[row.pk])


def _describe_limits(gateway: Channel) -> str:
    left = f"这个月还能发{left_in_month(gateway, timezone.localtime())}条"
    if gateway.quiet_from == gateway.quiet_until:
        return left
    return f"{left}；{gateway.quiet_from}点到{gateway.quiet_until}点不发"


def _sms_warnings(gateway: Channel, text: str, phones: int) -> Iterator[str]:
    now, each = timezone.localtime(), count_sms_segments(text)
    left = left_in_month(gateway, now)
    if phones * each > left:
        yield (
            f"短信要用{phones * each}条，这个月还能发{left}条，"
            f"有{phones - left // each}位代表收不到。"
            "可以缩短内容，或者在“设置 › 消息渠道”里提高上限。"
        )
    if is_quiet(now.hour, gateway.quiet_from, gateway.quiet_until):
        yield f"现在是不发短信的时段，短信要到{gateway.quiet_until}点才发。急事请电话通知。"


def _describe_reach(groups: Sequence[Group]) -> str:
    counts = Counter[Reach]()
    for group in groups:
        counts[group.reach] += len(group.deputies)
    if counts.keys() <= {Reach.UNREACHED}:
        return "通知已存下，但代表在手机上看不到。请复制到微信群，或者电话通知。"
    if counts.keys() == {Reach.NOTIFIED}:
        return f"已通知{counts.total()}位代表。未回复的请电话联系。"
    return (
        "；".join(words.format(counts[r]) for r, words in REACH_WORDS.items() if counts[r]) + "。"
    )


def _describe_withdrawal(recalled: Recalled) -> str:
    cancelled = f"{recalled.cancelled}条短信不再发。" if recalled.cancelled else ""
    gone = f"{recalled.gone}条短信已经发出，收不回来，请另行告知。" if recalled.gone else ""
    return f"已撤回。{cancelled}{gone}"


class HandoutForm(forms.Form):
    file = forms.FileField(label="上传文件", required=False, help_text="文件名就是标题")

    def __init__(self, *args: Any, desk: Desk) -> None:
        super().__init__(*args)
        enclosures = Enclosure.objects.filter(
            circular__receipts__township=desk.town, is_form=False
        ).defer("content")
        sessions = Event.objects.filter(
            township=desk.town, kind=EventKind.SESSION, standing__in=CALLED
        )
        self.fields["enclosure"] = forms.ModelChoiceField(
            enclosures.reverse(), label="或转发县里的文件", required=False, empty_label="不转发"
        )
        self.fields["event"] = forms.ModelChoiceField(
            sessions.order_by("-held_on"),
            label="所属会议",
            required=False,
            empty_label="学习资料，不属于会议",
        )

    def send(self, desk: Desk) -> str:
        upload, enclosure = self.cleaned_data["file"], self.cleaned_data["enclosure"]
        if bool(upload) == bool(enclosure):
            raise Refused("请上传一份文件，或者选一份县里的文件，一次一份。")
        if upload:
            file = IncomingFile(upload.name, upload.read())
        else:
            cleared = enclosure_for(enclosure, Reader(OTHER_OFFICE, [desk.town.pk]))
            file = IncomingFile(cleared.name, cleared.content)
        row = distribute_file(
            town=desk.town, file=file, event=self.cleaned_data["event"], by=desk.author
        )
        return f"《{row}》已发给代表。" + ("" if row.text else "未能读出文字，代表只能下载原件。")


class ButtonsForm(forms.Form):
    """Which button of the page was pressed; with none of these, an announcement is sent."""

    def __init__(self, data: QueryDict) -> None:
        super().__init__(data)
        self.fields["hand-out"] = PresenceField()
        for name in ("withdraw-announcement", "withdraw-handout"):
            self.fields[name] = forms.IntegerField(required=False, widget=forms.HiddenInput)


@require_http_methods(["GET", "HEAD", "POST"])
def manage_announcements(request: HttpRequest) -> HttpResponse:
    desk = get_desk(request)
    must_write(desk)
    announcements = Announcement.objects.filter(township=desk.town)
    handouts = Handout.objects.filter(township=desk.town)
    buttons = ButtonsForm(request.POST)
    if not buttons.is_valid():
        raise Http404
    rows: Any
    for name, rows in (("announcement", announcements), ("handout", handouts)):
        if (key := buttons.cleaned_data[f"withdraw-{name}"]) is not None:
            recalled = withdraw(row=get_object_or_404(rows, pk=key), by=desk.author)
            messages.success(request, _describe_withdrawal(recalled))
            return redirect("distributing")
    is_file = buttons.cleaned_data["hand-out"]
    notice = AnnouncementForm(
        None if is_file else posted_data(request), desk=desk, phones_connect=bool(site_url(request))
    )
    handout = (
        HandoutForm(request.POST, request.FILES, desk=desk) if is_file else HandoutForm(desk=desk)
    )
    form: AnnouncementForm | HandoutForm = handout if is_file else notice
    if request.method == "POST" and form.is_valid():
        try:
            messages.success(request, form.send(desk))
        except Refused as error:
            form.add_error(None, str(error))
        else:
            return redirect("distributing")
    shown = list(announcements.prefetch_related("recipients__deputy")[:MAX_ANNOUNCEMENTS])
    groups = group_recipients(shown, notice.readers)
    context = {
        "desk": desk,
        "form": notice,
        "handout": handout,
        "announcements": [(row, groups[row.pk]) for row in shown],
        "handouts": handouts.defer("text"),
    }
    return render(
        request,
        "desk/dossier/announcements.html",
        context,
        status=HTTPStatus.UNPROCESSABLE_ENTITY if form.errors else HTTPStatus.OK,
    )

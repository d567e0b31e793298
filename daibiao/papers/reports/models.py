"""Reports, their editions, and the material that the clerk keeps for them."""

from enum import StrEnum
from hashlib import sha256
from typing import Any, TypeVar
from unicodedata import normalize

from django.db import models

from daibiao.core.places.models import County, Township
from daibiao.core.registers.author import Author, NotAllowed
from daibiao.core.registers.sealing_model import SealingModel
from daibiao.lib.dates import DAY_PHRASE, read_text
from daibiao.lib.lazy_regex import lazy_re
from daibiao.records.events.models import Event

# In place of a register's slug, in the note of a news item that has no record yet.
UNSORTED_NEWS = "unsorted-news"
_DAY = lazy_re(DAY_PHRASE)


def towns_of(place: Township | County) -> models.QuerySet[Township]:
    """Return the town itself, or all towns of a county."""
    name = "pk" if isinstance(place, Township) else "county"
    return Township.objects.filter(**{name: place.pk})


RowT = TypeVar("RowT", bound=models.Model)


class NotDeleted(models.Manager[RowT]):
    """A model manager that leaves out soft-deleted rows."""

    def get_queryset(self) -> models.QuerySet[RowT]:
        return super().get_queryset().filter(deleted_at=None)


def empty_document() -> dict[str, Any]:
    return {"type": "doc", "content": []}


class Template(SealingModel):
    """An uploaded past report or form, to be updated or filled with current numbers.

    `document` is the file as it was parsed (`drafts/parsing.py`), without residents' names; the
    pictures are attachments of this row. A county's template is offered to all its towns, which own
    the reports started from it. `is_borrowed` says whether another office wrote it, and is None
    until the clerk says. A county's form has a `form_key` to recognise it by, and the sources that
    the county chose for its `lists` and cells (`filling/county_links.py`).
    """

    township = models.ForeignKey(
        Township, verbose_name="乡镇", on_delete=models.CASCADE, null=True, blank=True
    )
    county = models.ForeignKey(
        County, verbose_name="县", on_delete=models.CASCADE, null=True, blank=True
    )
    name = models.CharField("名称", max_length=100)
    document = models.JSONField("正文", default=empty_document)
    is_borrowed = models.BooleanField("借来的", null=True, blank=True)
    form_key = models.CharField("表的特征", max_length=32, blank=True, default="")
    lists = models.JSONField("各行各列的对应", default=list, blank=True)
    kept_at = models.DateTimeField("收入时间", auto_now_add=True)
    deleted_at = models.DateTimeField("删除时间", null=True, blank=True)

    with_deleted = models.Manager()  # the default, so that backups and merges take every row
    objects = NotDeleted["Template"]()

    class Meta:
        verbose_name = "报告模板"
        ordering = ["-pk"]
        constraints = [
            models.UniqueConstraint(
                fields=["township", "name"],
                name="template_named_once_in_a_township",
                violation_error_message="已有同名的报告模板",
            ),
            models.UniqueConstraint(
                fields=["county", "name"],
                name="template_named_once_in_a_county",
                violation_error_message="已有同名的报告模板",
            ),
            models.CheckConstraint(
                condition=models.Q(county__isnull=False, township__isnull=True)
                | models.Q(county__isnull=True, township__isnull=False),
                name="template_of_one_place",
                violation_error_message="模板要么是本镇的，要么是全县的",
            ),
        ]

    def __str__(self) -> str:
        return self.name


class Meaning(SealingModel):
    """The statistic, without filters, that an office chose for a phrase in its papers.

    Earlier releases also kept the choices of unsigned papers, so without `is_signed` the statistic
    is only suggested, never filled in.
    """

    township = models.ForeignKey(Township, verbose_name="乡镇", on_delete=models.CASCADE)
    phrase = models.CharField("说法", max_length=80)
    code = models.CharField("指标", max_length=200)
    is_signed = models.BooleanField("出自定稿", default=False, db_default=False)
    said_by = models.CharField("谁选的", max_length=60, blank=True)
    said_at = models.DateTimeField("哪时选的", auto_now=True)

    class Meta:
        verbose_name = "报告里的说法"
        ordering = ["phrase"]
        constraints = [
            models.UniqueConstraint(
                fields=["township", "phrase"],
                name="phrase_meant_once_in_a_township",
                violation_error_message="这句话已经选过指标",
            )
        ]

    def __str__(self) -> str:
        return self.phrase


class ProofreadingSettings(SealingModel):
    """An office's proofreading settings: disabled rules, accepted words and corrections."""

    township = models.OneToOneField(Township, verbose_name="乡镇", on_delete=models.CASCADE)
    disabled_rules = models.TextField("停用的规则", blank=True)
    accepted_words = models.TextField("不算错的词", max_length=10_000, blank=True)
    corrections = models.TextField("要统一写法的词", max_length=10_000, blank=True)

    class Meta:
        verbose_name = "校对设置"

    def __str__(self) -> str:
        return "校对设置"


class RequestPurpose(StrEnum):
    """What a report's `ModelRequest` asks for."""

    DRAFT = "起草"
    REVISION = "修改"
    READING = "复核"


class ApprovalStep(models.TextChoices):
    """The status of the chairperson's review of a draft."""

    ASKED = "asked", "等待审阅"
    REMARKED = "remarked", "写了意见"
    RETURNED = "returned", "退回修改"
    AGREED = "agreed", "已同意"


class Report(SealingModel):
    """A report being written. A county's report counts over all its towns.

    `document` is the text with its links and notes (`drafts/schema.py`); pictures are attachments.
    `form` is the built-in outline it started from, and `dress` its letterhead. `book` and `row` are
    the register and row of the event or deputy that it is about. `about` describes what a model is
    to write, and is required without an outline; `requirement` has further instructions. A form has
    the settings of its `lists` (`filling/lists/settings.py`), and a `form_key` by which the next
    paper on it finds this one's links. `sheet_cells` are the links and typed numbers of a migrated
    Excel form, until it is first opened (`filling/lists/stored_sheets.py`).

    `version` increases with each write, for optimistic locking. `pressed` holds the last action and
    the text before it, for undo until the next write. The `held_…` fields are the editing lock.
    `revision_order` is the last request for a revision (`assistant/revisions/order.py`). The
    `approval…` fields are the last step of the chairperson's review, and the version reviewed.
    `source` fingerprints the text that it was started from (`checking/borrowing/source.py`). With
    `is_for_each` it produces a copy for each deputy, group or home, of its subject's kind.
    """

    township = models.ForeignKey(
        Township, verbose_name="乡镇", on_delete=models.PROTECT, null=True, blank=True
    )
    county = models.ForeignKey(
        County, verbose_name="县", on_delete=models.PROTECT, null=True, blank=True
    )
    year = models.PositiveSmallIntegerField("年度")
    first = models.DateField("期初")
    last = models.DateField("截止日")
    name = models.CharField("名称", max_length=100)
    form = models.CharField("种类", max_length=16, blank=True)
    book = models.CharField("所写记录的台账", max_length=40, blank=True)
    row = models.BigIntegerField("所写的记录", null=True, blank=True)
    about = models.CharField("要写什么", max_length=200, blank=True, default="")
    requirement = models.TextField("上级的通知", blank=True, default="")
    dress = models.JSONField("版头和版记", default=dict, blank=True)
    document = models.JSONField("正文", default=empty_document)
    form_key = models.CharField("表的特征", max_length=32, blank=True, default="")
    lists = models.JSONField("各行各列的对应", default=list, blank=True)
    sheet_cells = models.JSONField("还没有读入的表的各格", default=dict, blank=True)
    version = models.PositiveIntegerField("第几次保存", default=1)
    pressed = models.JSONField("上一次改动", default=dict, blank=True)
    held_user = models.PositiveBigIntegerField("正在改的账号", null=True, blank=True)
    held_by = models.CharField("正在改的人", max_length=60, blank=True)
    held_at = models.DateTimeField("最近在改", null=True, blank=True)
    made_by = models.CharField("起草人", max_length=60, blank=True)
    made_at = models.DateTimeField("起草时间", auto_now_add=True)
    edited_by = models.CharField("最近修改人", max_length=60, blank=True)
    edited_at = models.DateTimeField("最近修改时间")
    revision_order = models.JSONField("最近的修改要求", default=dict, blank=True)
    source = models.JSONField("原稿的摘要", default=dict, blank=True)
    is_for_each = models.BooleanField("各填一份", default=False)
    approval = models.CharField(
        "审阅情况", max_length=10, choices=ApprovalStep, blank=True, default=""
    )
    approval_by = models.CharField("送审或审阅的人", max_length=60, blank=True, default="")
    approval_version = models.PositiveIntegerField("审阅时第几次保存", default=0)
    deleted_at = models.DateTimeField("删除时间", null=True, blank=True)

    with_deleted = models.Manager()  # the default, so that backups and merges take every row
    objects = NotDeleted["Report"]()

    SAVE_COUNTER = "version"

    REGISTER_FIELD = "book"  # with `row`, it follows an event to another register

    class Meta:
        verbose_name = "报告"
        ordering = ["-edited_at", "-pk"]
        indexes = [models.Index(fields=["township", "year"], name="reports_of_a_town_year")]
        constraints = [
            models.CheckConstraint(
                condition=models.Q(first__lte=models.F("last")),
                name="report_period_in_order",
                violation_error_message="期初不能晚于截止日",
            ),
            models.CheckConstraint(
                condition=models.Q(county__isnull=False, township__isnull=True)
                | models.Q(county__isnull=True, township__isnull=False),
                name="report_of_one_place",
                violation_error_message="报告要么是一个乡镇的，要么是全县的",
            ),
        ]

    def __str__(self) -> str:
        return self.name

    @property
    def is_described(self) -> bool:
        """Whether the paper has no built-in outline, only the clerk's description in `about`."""
        return self.form == "other" and bool(self.about)

    @property
    def moved(self) -> dict[str, Any]:
        """The details of the last change if it was an automatic update from records; else {}."""
        is_automatic = self.pressed.get("version") == self.version and not self.pressed.get(
            "before"
        )
        return self.pressed if is_automatic else {}

    @property
    def place(self) -> Township | County:
        place = self.township or self.county
        if place is None:
            raise ValueError("a report without a place")
        return place

    @property
    def towns(self) -> models.QuerySet[Township]:
        return towns_of(self.place)

    def is_written_by(self, by: Author) -> bool:
        try:
            self.must_be_written_by(by)
        except NotAllowed:
            return False
        return True

    def must_be_written_by(self, by: Author) -> None:
        """Raise NotAllowed unless `by` may write for the report's township or county."""
        if self.township_id is None:
            by.must_write_county(self.county_id or 0)
        else:
            by.must_write(self.township_id)


class KeptFinding(SealingModel):
    """A proofreading finding that a person dismissed, with the reason."""

    report = models.ForeignKey(Report, verbose_name="报告", on_delete=models.CASCADE)
    identity = models.CharField("哪一处", max_length=32)
    message = models.CharField("提醒", max_length=300)
    quote = models.CharField("原文", max_length=300)
    reason = models.CharField("理由", max_length=200)
    kept_by = models.CharField("留用人", max_length=60, blank=True)
    kept_at = models.DateTimeField("留用时间", auto_now_add=True)

    class Meta:
        verbose_name = "留用的提醒"
        ordering = ["pk"]
        constraints = [
            models.UniqueConstraint(
                fields=["report", "identity"],
                name="finding_kept_once_in_a_report",
                violation_error_message="这一处已经留用",
            )
        ]

    def __str__(self) -> str:
        return self.quote


class Edition(SealingModel):
    """A signed copy of a report. It never changes; a correction makes the next edition.

    `version` is the save of the report that was signed. `figures` are its statistics
    (FrozenFigure), `findings` the remaining proofreading findings with why they were left, `typed`
    the numbers that no register counts, each with its source. `seal` is a hash of all but the
    letterhead `dress`, so merging a town into another installation cannot renumber the rows in
    `figures`: it raises `key_offset` instead. `copies` has the name and the paragraphs of each copy
    of a report that `is_for_each`.
    """

    report = models.ForeignKey(
        Report, verbose_name="报告", on_delete=models.PROTECT, related_name="editions"
    )
    number = models.PositiveSmallIntegerField("第几版")
    version = models.PositiveIntegerField("定稿时第几次保存")
    name = models.CharField("名称", max_length=100)
    first = models.DateField("期初")
    last = models.DateField("截止日")
    paragraphs = models.JSONField("正文")
    copies = models.JSONField("各份的正文", default=list, blank=True)
    dress = models.JSONField("版头和版记", default=dict, blank=True)
    figures = models.JSONField("数字和它们的行")
    findings = models.JSONField("留下的提醒", default=list, blank=True)
    typed = models.JSONField("人工填报的数", default=list, blank=True)
    why = models.CharField("为什么改", max_length=200, blank=True)
    edited_by = models.CharField("最后修改人", max_length=60, blank=True)
    signed_by = models.CharField("定稿人", max_length=60)
    signed_at = models.DateTimeField("定稿时间")
    seal = models.CharField("封存码", max_length=64)
    key_offset = models.BigIntegerField("定稿后行编号加了多少", default=0)

    class Meta:
        verbose_name = "定稿的报告"
        ordering = ["-number"]
        constraints = [
            models.UniqueConstraint(
                fields=["report", "number"],
                name="edition_numbered_once_in_a_report",
                violation_error_message="这一版已经定稿",
            ),
            models.UniqueConstraint(
                fields=["report", "version"],
                name="version_signed_once_in_a_report",
                violation_error_message="这份正文已经定稿",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.name}（第{self.number}版）"


class Publication(models.Model):
    """An edition that everybody may read, from a day on; the edition itself never changes."""

    edition = models.OneToOneField(
        Edition, verbose_name="定稿", on_delete=models.CASCADE, related_name="publication"
    )
    published_on = models.DateField("公开日期")

    class Meta:
        verbose_name = "公开的报告"
        ordering = ["-published_on", "-pk"]

    def __str__(self) -> str:
        return f"{self.edition} {self.published_on}"


class StoryPart(models.TextChoices):
    """The report section for a news item that belongs to no event; the values are topic keys."""

    SUGGESTIONS = "suggestion_cases", "代表建议"
    PROJECTS = "projects", "民生实事"
    SUPERVISION = "inspections", "监督"
    CONTACT = "opinions", "联系群众"
    DEPUTIES = "activities", "代表履职"


def _other_day_in(text: str, event: Event | None) -> str:
    """Return the first date that the text names if none is the event's day; else ""."""
    day = event.held_on if event else None
    named = [
        (words, read_day) for words in _DAY.findall(text) for read_day in read_text(words).days
    ]
    if event is None or day is None or event.year_only or not named:
        return ""
    for _, named_day in named:
        if named_day.month == day.month and (event.month_only or named_day.day == day.day):
            return ""
    return str(named[0][0])


class RecordNote(SealingModel):
    """The clerk's notes on one record for use in reports; `book` and `row` are its register and id.

    `is_starred` marks the record for the report; see `stories/story.py` for its problem,
    action and result. `year` places a record that has no date. `material` is the text of a news
    item about it, printed only once a person has read it and set `is_material_bound`.
    `cleared_digest` hashes the material whose masked text the clerk has read, which serves as well.
    `corrections` are the clerk's changes to that masking (`cleared_news.py`).

    `purpose` says why an event was held; only the papers on that event use it. `passage` is the
    event's whole text in a year's report, with no generated sentence before it. Without one, the
    event is listed by its `topic` with others of its kind. A note on a bulletin that has a `part`
    is an example without an event. With the `book` UNSORTED_NEWS it is a news item not yet
    recorded, and counts nowhere. `verdicts` says, for the problem, action and result, which
    proposed text was confirmed or declined, and which other free texts of the record were read.
    """

    township = models.ForeignKey(Township, verbose_name="乡镇", on_delete=models.CASCADE)
    book = models.CharField("台账", max_length=40)
    row = models.BigIntegerField("记录编号")
    year = models.PositiveSmallIntegerField("年度")
    is_starred = models.BooleanField("写进报告", default=True)
    outcome = models.CharField("结果或成效", max_length=200, blank=True)
    problems = models.CharField("发现的问题", max_length=1000, blank=True)
    proposals = models.CharField("意见建议", max_length=1000, blank=True)
    material = models.TextField("简报原文", blank=True)
    is_material_bound = models.BooleanField("原文装订进迎检台账", default=False)
    cleared_digest = models.CharField("已看过的删节稿", max_length=64, blank=True, default="")
    corrections = models.JSONField("对外文字的取舍", default=dict, blank=True)
    situation = models.CharField("基本情况", max_length=1000, blank=True, default="")
    purpose = models.CharField("活动目的", max_length=200, blank=True, default="")
    passage = models.CharField("报告里照念的一段话", max_length=400, blank=True, default="")
    topic = models.CharField("主题", max_length=30, blank=True, default="")
    part = models.CharField(
        "写在报告的哪一部分", max_length=20, choices=StoryPart, blank=True, default=""
    )
    verdicts = models.JSONField("已核对的事例", default=dict, blank=True)

    REGISTER_FIELD = "book"  # with `row`, it follows an event to another register

    class Meta:
        verbose_name = "报告素材"
        ordering = ["pk"]
        constraints = [
            models.UniqueConstraint(
                fields=["township", "book", "row"],
                name="one_report_note_for_a_record",
                violation_error_message="这条记录已经列为报告素材",
            )
        ]

    def __str__(self) -> str:
        return self.outcome or "写进报告"

    @property
    def material_digest(self) -> str:
        return sha256(self.material.encode()).hexdigest()

    @property
    def is_cleared(self) -> bool:
        """Whether the clerk has read the current news item, so that sentences may cite it."""
        return self.is_material_bound or self.cleared_digest == self.material_digest

    @property
    def is_released(self) -> bool:
        """Whether the news item's masked text is approved for sending outside the office.

        A digest without `corrections` is an earlier release's, which showed a shorter text.
        """
        return self.is_material_bound or (self.is_cleared and bool(self.corrections))

    def passage_for(self, event: Event | None) -> str:
        """Return the clerk's text on the event; "" if it names days and none is the event's.

        That happens when the event's day is corrected after the passage was kept.
        """
        return "" if _other_day_in(self.passage, event) else self.passage

    def other_day(self, event: object) -> str:
        """Return the first date in the news item if none of its dates is the event's; else ""."""
        return _other_day_in(self.material, event) if isinstance(event, Event) else ""

    def without_withheld(self, words: str) -> str:
        """Return `words` with 某某 for whatever the clerk masked in the news item.

        Return "" if the words occur only in sentences that the clerk struck out.
        """
        # The picker widens the stops of what it takes.
        excerpt = normalize("NFKC", words).rstrip("。")
        struck = normalize("NFKC", "\n".join(self.corrections.get("struck", ())))
        if struck.count(excerpt) >= max(1, normalize("NFKC", self.material).count(excerpt)):
            return ""
        for masked in sorted(self.corrections.get("masked", ()), key=len, reverse=True):
            words = words.replace(masked, "某某")
        return words

    def absorb(self, other: RecordNote) -> None:
        """Merge in the texts of another note about the same event, without saving."""
        if other.material:
            is_ours_passed = self.is_material_bound or not self.material
            self.is_material_bound = is_ours_passed and other.is_material_bound
        for name in ("outcome", "problems", "proposals", "situation", "purpose", "material"):
            texts = dict.fromkeys(filter(None, (getattr(self, name), getattr(other, name))))
            setattr(self, name, "\n".join(texts))
        self.passage = self.passage or other.passage
        self.topic = self.topic or other.topic
        self.is_starred = self.is_starred or other.is_starred
        self.verdicts = other.verdicts | self.verdicts
        for kind, words in other.corrections.items():
            self.corrections = self.corrections | {kind: [*self.corrections.get(kind, ()), *words]}


class StatedFact(SealingModel):
    """A number or an event that the clerk states because no register holds it.

    `code` is a statistic's code, `event.<subject>`, `speech.<detail>`, `year.<question>` or
    `deputy.<key>.<question>`. A total of other days than a year or a half, or of a filtered
    statistic, has its `first` and `last` day. So has a number that was typed into a `report`, whose
    code is `typed.<words>` (`facts/typed_values.py`).
    """

    township = models.ForeignKey(Township, verbose_name="乡镇", on_delete=models.CASCADE)
    year = models.PositiveSmallIntegerField("年度")
    is_half_year = models.BooleanField("上半年", default=False)
    first = models.DateField("期初", null=True, blank=True)
    last = models.DateField("截止日", null=True, blank=True)
    code = models.CharField("项目", max_length=200)
    value = models.CharField("填报内容", max_length=400)
    report = models.ForeignKey(
        Report, verbose_name="填在哪份稿子里", on_delete=models.CASCADE, null=True, blank=True
    )
    stated_by = models.CharField("填报人", max_length=60, blank=True)
    stated_at = models.DateTimeField("填报时间", auto_now=True)

    class Meta:
        verbose_name = "人工填报"
        ordering = ["pk"]
        constraints = [
            models.UniqueConstraint(
                fields=["township", "year", "is_half_year", "code"],
                condition=models.Q(first=None),
                name="fact_stated_once_for_a_year",
                violation_error_message="这一项已经填报",
            ),
            models.UniqueConstraint(
                fields=["township", "first", "last", "code"],
                name="total_stated_once_for_some_days",
                violation_error_message="这一项已经填报",
            ),
        ]

    def __str__(self) -> str:
        return self.value


class WordExport(SealingModel):
    """The lines of an exported Word file: the base against which a returned file is compared."""

    report = models.ForeignKey(
        Report, verbose_name="报告", on_delete=models.CASCADE, related_name="word_exports"
    )
    lines = models.JSONField("导出时的文字")

    class Meta:
        verbose_name = "导出的 Word 稿"
        ordering = ["-pk"]

    def __str__(self) -> str:
        return f"{self.report}（Word 稿）"


class FactSheet(SealingModel):
    """The numbered list of totals and records that a language model may cite in one paper.

    There is one for each town or county, kind of paper, period and record. Each of the `entries`
    (`writing/sheet/entries.py`) keeps its number for good. They hold no text, so a record that is
    erased or made secret leaves nothing behind here. A free-form paper is also identified by the
    `line_digest` of its description. `past_report` says which earlier report is sent with the list
    (`writing/sheet/past_report.py`).
    """

    township = models.ForeignKey(
        Township, verbose_name="乡镇", on_delete=models.CASCADE, null=True, blank=True
    )
    county = models.ForeignKey(
        County, verbose_name="县", on_delete=models.CASCADE, null=True, blank=True
    )
    form = models.CharField("种类", max_length=16)
    first = models.DateField("期初")
    last = models.DateField("截止日")
    book = models.CharField("所写记录的台账", max_length=40, blank=True)
    row = models.BigIntegerField("所写的记录", null=True, blank=True)
    line_digest = models.CharField("说明的摘要", max_length=32, blank=True, default="")
    length = models.PositiveSmallIntegerField("篇幅", default=1)
    entries = models.JSONField("依据", default=list, blank=True)
    past_report = models.JSONField("参照的报告", default=dict, blank=True)
    made_at = models.DateTimeField("列出时间", auto_now=True)

    REGISTER_FIELD = "book"  # with `row`, it follows an event to another register

    class Meta:
        verbose_name = "依据清单"
        ordering = ["-pk"]

    def __str__(self) -> str:
        return "依据清单"


class SecondReading(SealingModel):
    """One review of a report by a model: the keys of its `sentences`, and `remarks` by key."""

    report = models.ForeignKey(
        Report, verbose_name="报告", on_delete=models.CASCADE, related_name="second_readings"
    )
    sentences = models.JSONField("复核的句子")
    remarks = models.JSONField("复核意见", default=dict, blank=True)
    begun_at = models.DateTimeField("复核时间", auto_now_add=True)

    class Meta:
        verbose_name = "大模型的复核"
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"{self.report}（复核）"

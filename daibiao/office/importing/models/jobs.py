"""Models of an import job, from the uploaded files to the written rows."""

from typing import Any

from django.db import models
from django.db.models import TextChoices

from daibiao.core.places.models import Township
from daibiao.core.registers.sealed import SealedJSON, SealedWords
from daibiao.core.registers.sealing_model import SealingModel
from daibiao.records.catalogue import BY_CODE


class JobState(TextChoices):
    WAITING = "waiting", "等待核对"
    READING = "reading", "正在核对"
    ASKING = "asking", "要对列名"  # only stored by earlier releases; it behaves as READY
    READY = "ready", "待写入"
    WRITING = "writing", "正在写入"
    DONE = "done", "已写入"
    CANCELLED = "cancelled", "已放弃"
    FAILED = "failed", "没有做成"


ONLY_TOTALS = "这张表只有合计数"  # prefix of the reason given for a summary sheet
MAX_LISTED_COLUMNS = 12
RESULT_FIGURE_SUFFIXES = (
    ".closed",
    ".concluded",
    ".replied",
    ".settled",
    ".spent",
    ".attendances",
    ".done",
)
# Shown on the grid also where they are 0: a missed column makes them so.
MAIN_FIGURE_SUFFIXES = (
    *RESULT_FIGURE_SUFFIXES,
    ".chosen",
    ".completed",
    ".budget",
    ".appropriated",
    ".amount",
    ".present",
    ".leave",
    ".absent",
    ".visitors",
    ".items",
    ".voters",
    ".open",
    ".overdue",
    ".assigned",
)
RUNNING = (JobState.WAITING, JobState.READING, JobState.WRITING)
IN_REVIEW = (JobState.READY, JobState.ASKING)
OPEN = (*RUNNING, *IN_REVIEW)
FILE_ROUND = 0  # the preview of one corrected file; those of the whole upload count from 1


def _notable(figures: list[dict[str, str]]) -> list[dict[str, str]]:
    """Return the first statistic, then those not zero before or after; changed ones first."""
    rest = [
        figure
        for figure in figures[1:]
        if {figure["value"], figure["was"], figure["before"]} != {"0"}
    ]
    rest.sort(
        key=lambda figure: (
            figure["value"] == figure["was"],
            figure["value"] == figure["before"],
            not figure["code"].endswith(RESULT_FIGURE_SUFFIXES),
        )
    )
    return [*figures[:1], *rest]


class ImportJob(SealingModel):
    """An upload with the state of its import, from the preview to the writing.

    `files` are [name, stored name, size] and `answers` [file, sheet, row, cell, reply]. `round` is
    the newest preview of the whole upload. `answered` counts the answers and corrections given,
    `counted` those that this preview included. `set_aside` is the number of wrong rows that the
    user agreed to leave out. `likely_year` is the files' year, if it differs from `year`.
    """

    township = models.ForeignKey(Township, verbose_name="乡镇", on_delete=models.PROTECT)
    year = models.PositiveSmallIntegerField("年度")
    state = models.CharField("状态", max_length=10, choices=JobState, default=JobState.WAITING)
    ticket = models.CharField("上传凭据", max_length=64, unique=True)
    folder = models.CharField("存放处", max_length=64, unique=True)
    files = models.JSONField("文件", default=list)
    answers = SealedJSON("答复", default=list)
    plans = SealedJSON("改过的读法", default=list)
    likely_year = models.PositiveSmallIntegerField("多数日期在哪一年", null=True)
    left_out = models.JSONField("不导入的表", default=list)
    done = models.PositiveIntegerField("已核对行数", default=0)
    total = models.PositiveIntegerField("总行数", default=0)
    words = models.TextField("说明", blank=True)
    round = models.PositiveIntegerField("核对轮次", default=0)
    answered = models.PositiveIntegerField("答复数", default=0)
    counted = models.PositiveIntegerField("已算进的答复数", default=0)
    set_aside = models.PositiveIntegerField("同意不写入的错行", default=0)
    tries = models.PositiveSmallIntegerField("中断次数", default=0)
    task = models.CharField("后台任务", max_length=64, blank=True)
    made_by = models.BigIntegerField("上传人编号", null=True)
    made_by_name = models.CharField("上传人", max_length=60, blank=True)
    confirmed_by = models.BigIntegerField("写入人编号", null=True)
    confirmed_as = models.BigIntegerField("写入人以哪个身份", null=True)
    batch = models.BigIntegerField("导入批次", null=True)
    made_at = models.DateTimeField("上传时间", auto_now_add=True)
    changed_at = models.DateTimeField("变动时间", auto_now=True)

    class Meta:
        verbose_name = "导入任务"
        ordering = ["-pk"]
        indexes = [models.Index(fields=["township", "state"])]

    def __str__(self) -> str:
        return f"{self.township} 第{self.pk}次导入（{self.get_state_display()}）"

    @property
    def is_running(self) -> bool:
        return self.state in RUNNING

    @property
    def is_open(self) -> bool:
        return self.state in OPEN

    @property
    def is_in_review(self) -> bool:
        return self.state in IN_REVIEW

    @property
    def is_stale(self) -> bool:
        """Whether answers were given after the newest preview."""
        return self.answered > self.counted


class JobSheet(SealingModel):
    """The preview of what one sheet gives one register; `register` is "" if unknown.

    `columns` are [field, heading, is numeric] in the order of a row's cells, and `unread` [heading,
    cell count] for the others. `nearest` holds candidate registers for an unknown sheet. `cuts` are
    the cell boundaries on a photograph. `uncounted` gives the number of rows in no figure, and why.
    `guesses` are as `Guess.as_json` gives them, and `notes` further sentences about it.
    `summary` is the table's `TableSummary`, with its `effect` and its `warnings`.
    """

    job = models.ForeignKey(ImportJob, on_delete=models.CASCADE, related_name="sheets")
    round = models.PositiveIntegerField("核对轮次")
    place = models.PositiveIntegerField("次序")
    file = models.CharField("文件", max_length=255)
    sheet = models.CharField("工作表", max_length=255)
    register = models.CharField("台账", max_length=8, blank=True)
    why = models.TextField("说明", blank=True)
    counts = models.JSONField("行数", default=dict)
    header = models.PositiveIntegerField("表头行", null=True)
    places = models.JSONField("栏目在哪一列", default=dict)
    unread = models.JSONField("没有认出的列", default=list)
    in_remark = models.JSONField("记入备注的列", default=list)
    top = SealedJSON("开头几行", default=list)
    columns = models.JSONField("列出的栏目", default=list)
    layout = models.CharField("排法", max_length=10, default="table")
    unsure = models.BooleanField("要人来认", default=False)
    nearest = models.JSONField("最像的台账", default=list)
    uncounted = models.JSONField("不计入数字的行", default=dict)
    table = models.PositiveIntegerField("工作表里的第几张表", default=0)
    doubt = models.TextField("待确认的原因", blank=True)
    figures = models.JSONField("得出的数字", default=list)
    missing = SealedJSON("表里已经没有的记录", default=list)
    guesses = SealedJSON("猜测", default=list)
    notes = SealedJSON("提示", default=list)
    summary = SealedJSON("读法摘要", default=dict)
    cuts = models.JSONField("照片上的格线", default=dict)

    class Meta:
        verbose_name = "核对的表"
        ordering = ["place"]

    def __str__(self) -> str:
        return f"{self.file} {self.sheet}"

    @property
    def only_adds_up(self) -> bool:
        """Whether the sheet holds only totals, and no records."""
        return self.why.startswith(ONLY_TOTALS)

    @property
    def offers(self) -> list[tuple[str, str]]:
        """The (code, name) of each register to offer for an unrecognised sheet."""
        return [(code, BY_CODE[code].name) for code in self.nearest if code in BY_CODE]

    @property
    def register_name(self) -> str:
        return BY_CODE[self.register].name if self.register in BY_CODE else ""

    @property
    def records(self) -> int:
        """The number of the sheet's rows that hold records."""
        return sum(count for state, count in self.counts.items() if state != "ignored")

    @property
    def known(self) -> int:
        """The number of the sheet's rows that match stored records."""
        return int(self.counts.get("same", 0) + self.counts.get("changed", 0))

    @property
    def replaced(self) -> int:
        """How many stored values importing this sheet would overwrite."""
        return int(self.summary.get("effect", {}).get("replaced", 0))

    @property
    def shown_figures(self) -> list[dict[str, str]]:
        """The yearly statistics to show in the preview: the register's first, and those not 0."""
        return _notable(self.figures)

    @property
    def main_figures(self) -> list[dict[str, str]]:
        """The register's key yearly statistics, zeros included, then its other non-zero ones."""
        main = [figure for figure in self.figures if figure["code"].endswith(MAIN_FIGURE_SUFFIXES)]
        shown = self.shown_figures
        listed = (shown[0], *main, *shown) if shown else ()
        return list({figure["code"]: figure for figure in listed}.values())

    @property
    def open_guesses(self) -> list[dict[str, Any]]:
        return [guess for guess in self.guesses if not guess["answer"]]

    @property
    def remark_words(self) -> str:
        return "、".join(f"{heading}（{cells} 格）" for heading, cells in self.in_remark)

    @property
    def unread_words(self) -> str:
        """A text that lists the columns of which nothing is stored, each with its cell count."""
        # every command loads the models, and only an import needs the readers
        from daibiao.office.parsing.lines import columns_not_stored  # noqa: PLC0415

        named = columns_not_stored(self.unread, dict(self.in_remark))[:MAX_LISTED_COLUMNS]
        return "、".join(f"{heading}（{cells} 格）" for heading, cells in named)


class JobRow(SealingModel):
    """One row of an import preview; `rank` sorts those needing attention first.

    `cells` are [text, previous text] by the sheet's columns, and `more` the other changes as [name,
    before, after]. `alike` is the key of its first open question.
    """

    job = models.ForeignKey(ImportJob, on_delete=models.CASCADE, related_name="rows")
    sheet = models.ForeignKey(JobSheet, on_delete=models.CASCADE, related_name="rows")
    round = models.PositiveIntegerField("核对轮次")
    line = models.PositiveIntegerField("行号")
    state = models.CharField("结果", max_length=10)
    rank = models.PositiveSmallIntegerField("次序")
    cells = SealedJSON("各栏", default=list)
    more = SealedJSON("别的改动", default=list)
    problems = SealedJSON("疑问", default=list)
    alike = models.CharField("同样的疑问", max_length=16, blank=True)

    class Meta:
        verbose_name = "核对的行"
        ordering = ["rank", "pk"]
        indexes = [
            models.Index(fields=["job", "round", "rank", "id"]),
            models.Index(fields=["job", "alike"]),
        ]

    def __str__(self) -> str:
        return f"第{self.line}行"


class JobQuestion(SealingModel):
    """One question of an import preview, stored once for all the rows that raise it.

    `file`, `sheet` and `line` locate the first row. `told` is the serialised problem, with the
    suggestion of all rows. `backed` counts the rows whose suggestion has evidence. `said` is the
    answer given since the preview.
    """

    job = models.ForeignKey(ImportJob, on_delete=models.CASCADE, related_name="questions")
    round = models.PositiveIntegerField("核对轮次")
    mark = models.CharField("疑问编号", max_length=16)
    register = models.CharField("台账", max_length=8)
    heading = models.CharField("栏目", max_length=200, blank=True)
    told = SealedJSON("疑问", default=dict)
    rows = models.PositiveIntegerField("几行这样问")
    backed = models.PositiveIntegerField("几行的建议有依据", default=0)
    file = models.CharField("文件", max_length=255)
    sheet = models.CharField("工作表", max_length=255)
    line = models.PositiveIntegerField("行号")
    said = SealedWords("答复", max_length=200, blank=True)

    class Meta:
        verbose_name = "核对的疑问"
        ordering = ["-rows", "pk"]
        constraints = [
            models.UniqueConstraint(fields=["job", "round", "mark"], name="question_asked_once")
        ]

    def __str__(self) -> str:
        return f"{self.heading}：{self.rows}行"

    @property
    def is_backed(self) -> bool:
        """Whether every row that raises this question has a suggested reply with evidence."""
        return self.backed == self.rows

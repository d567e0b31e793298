"""Declare the ten printed record books (簿册) of a deputies' home: their registers and columns."""

from dataclasses import dataclass

NARROW, MEDIUM, WIDE = 4, 9, 16


@dataclass(frozen=True)
class BookColumn:
    """A printed column of a home's record book.

    `field` is a column of the register, or a key of `book_tables.COMPUTED`. `room` is the number of
    characters that a blank form leaves for it.
    """

    field: str
    heading: str
    room: int = NARROW


@dataclass(frozen=True)
class RecordBook:
    """One of the ten record books (簿册) of a deputies' home.

    `slug` is its register, and the regex `cue` finds it in the text of a county's standard.
    """

    slug: str
    title: str
    cue: str
    columns: tuple[BookColumn, ...]

    @property
    def subject(self) -> str:
        return self.title.removesuffix("登记簿").removesuffix("登记表")


_DAY = BookColumn("event__held_on", "日期")
_PLACE = BookColumn("event__place", "地点", MEDIUM)
_SUBJECT = BookColumn("event__title", "内容", WIDE)
_CAME = BookColumn("@came", "参加代表", WIDE)
_REMARK = BookColumn("event__remark", "备注", MEDIUM)

# No book has a column for a resident's name, income or hardship: a household is a number.
BOOKS = (
    RecordBook("deputies", "代表名册", "名册", (
        BookColumn("person__name", "姓名"),
        BookColumn("@levels", "代表层级"),
        BookColumn("group", "代表小组", MEDIUM),
        BookColumn("person__post", "单位及职务", WIDE),
        BookColumn("person__village", "所在村"),
        BookColumn("@district", "选区"),
    )),
    RecordBook("households", "联系户登记表", "联系户", (
        BookColumn("@household", "户编号"),
        BookColumn("village", "所在村"),
        BookColumn("deputy", "联系代表"),
        BookColumn("since", "联系时间"),
        BookColumn("@visits", "本年联系次数"),
    )),
    RecordBook("visits", "走访联系登记簿", "走访|联系选民", (
        BookColumn("visited_on", "日期"),
        BookColumn("deputy", "代表"),
        BookColumn("companions", "同行代表", MEDIUM),
        BookColumn("village", "村"),
        BookColumn("@visited", "户编号"),
        BookColumn("form", "联系方式"),
    )),
    RecordBook("trainings", "学习培训登记簿", "学习|培训", (
        _DAY, _PLACE, _SUBJECT, _CAME,
        BookColumn("deputies", "代表人数"),
        BookColumn("residents", "群众人数"),
        _REMARK,
    )),
    RecordBook("activities", "代表活动登记簿", "活动", (
        _DAY, _PLACE, _SUBJECT, _CAME,
        BookColumn("present", "人数"),
        BookColumn("outcome", "成果", MEDIUM),
        _REMARK,
    )),
    RecordBook("inspections", "视察调研登记簿", "视察|调研", (
        _DAY, BookColumn("kind", "方式"), _PLACE, _SUBJECT, _CAME,
        BookColumn("deputies", "人数"),
        BookColumn("opinions", "意见条数"),
        _REMARK,
    )),
    RecordBook("suggestions", "建议督办登记簿", "建议", (
        BookColumn("received_on", "日期"),
        BookColumn("lead", "领衔代表"),
        BookColumn("title", "建议", WIDE),
        BookColumn("lead_unit", "承办单位", MEDIUM),
        BookColumn("replied_on", "答复时间"),
        BookColumn("reply", "答复内容", WIDE),
        BookColumn("@result", "办理结果"),
        BookColumn("concluded_on", "办结日期"),
        BookColumn("satisfaction", "代表评价"),
    )),
    RecordBook("receptions", "接待选民登记簿", "接待", (
        _DAY,
        BookColumn("hours", "时段"),
        BookColumn("received_by", "接待代表", WIDE),
        BookColumn("visitors", "接待人次"),
        BookColumn("items", "意见条数"),
    )),
    RecordBook("opinions", "群众意见登记簿", "意见", (
        BookColumn("received_on", "日期"),
        BookColumn("deputy", "接待代表"),
        BookColumn("content", "反映事项", WIDE),
        BookColumn("route", "处理方式"),
        BookColumn("unit", "办理单位", MEDIUM),
        BookColumn("result", "办理结果"),
        BookColumn("resulted_on", "办结时间"),
    )),
    RecordBook("deputy-reports", "代表述职登记簿", "述职", (
        _DAY,
        BookColumn("deputy", "述职代表"),
        _PLACE,
        BookColumn("voters", "选民人数"),
        BookColumn("satisfied", "满意"),
        BookColumn("basically", "基本满意"),
        BookColumn("dissatisfied", "不满意"),
    )),
)  # fmt: skip
BOOKS_BY_SLUG = {book.slug: book for book in BOOKS}
# A home's volume also binds these registers, where they have rows.
FURTHER_REGISTERS = (
    "plan-items", "budgets", "funds", "homes", "groups", "equipment", "house-rules", "wall-boards",
)  # fmt: skip

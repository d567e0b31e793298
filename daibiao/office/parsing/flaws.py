"""The flaws that a cell can have, their messages, and whether they hold back the row."""

from daibiao.records.catalogue import BY_CODE

MESSAGES = {
    "not_a_number": "“{name}”写的是“{note}”，不是数字",
    "approximate_number": "“{name}”写的是“{note}”，是约数，不能直接统计",
    "several_numbers": "“{name}”写的是“{note}”，不止一个数，分不清该统计哪一个",
    "unknown_word": "“{name}”写的是“{note}”，认不出是哪一种",
    "read_as": "“{name}”写的是“{note}”，读作{means}",
    "says_nothing": "“{name}”写的是“{note}”，没有说是哪一类",
    "category_ambiguous": "“{name}”写的是“{note}”，不止一类，统计时只能归入一类",
    "impossible_date": "“{name}”写的是“{note}”，没有这一天",
    "unreadable_date": "“{name}”写的是“{note}”，看不出是哪一天",
    "implausible_date": "“{name}”写的是“{note}”，年份不合常理",
    "missing_date": "“{name}”没有填",
    "not_marked": "“{name}”这一格空着，看不出到了没有",
    "not_read": "“{name}”写的是“{note}”，没有读懂",
    "marked_number": "“{name}”写的是“{note}”，数字旁的记号没有读懂",
    "no_fixed_day": "“{name}”写的是“{note}”，没有定哪一天",
    "still_to_come": "“{name}”写的是“{note}”，还没有办",
    "unit_suspect": "“{name}”写的是“{note}”，与同列其他数相差悬殊，可能用错了单位",
    "year_typo": "“{name}”写的是“{note}”，与上下各行不在同一年",
    "spoiled_id": "“{name}”写的是“{note}”，不是15位或18位",
    "spoiled_phone": "“{name}”写的是“{note}”，位数不对或已被表格软件改掉",
    "check_digit": "“{name}”末位的校验码不对",
    "rounded_account": "“{name}”是按数字存的，末几位已被表格软件改掉",
    "counted_items": "“{name}”里写的是内容“{note}”",
    "without_names": "“{name}”只写了数“{note}”，没有写名称",
    "counted_names": "“{name}”里写的是姓名“{note}”",
    "rounded_id": "“{name}”是按数字存的，末几位已被表格软件改掉",
    "unsolved_formula": "“{name}”是公式，文件里没有存计算结果",
    "unclear_picture": "“{name}”在照片上看不太清，读成了“{note}”",
    "broken_formula": "“{name}”的公式出了错，显示的是“{note}”",
    "day_or_month": "“{name}”写的是“{note}”，分不清哪个是月、哪个是日",
    "day_or_year": "“{name}”写的是“{note}”，分不清后面的数是日还是年",
    "date_as_number": "“{name}”写的是“{note}”，末尾可能丢了一个0",
}

# Flaws that a remark can correct with a number, a word or a date.
NUMBER_FLAWS = frozenset(
    {
        "not_a_number",
        "approximate_number",
        "several_numbers",
        "unsolved_formula",
        "broken_formula",
    }
)
WORD_FLAWS = frozenset({"category_ambiguous", "unknown_word"})
DATE_FLAWS = frozenset(
    {
        "impossible_date",
        "implausible_date",
        "unreadable_date",
        "missing_date",
        "year_typo",
        "date_as_number",
        "day_or_month",
        "day_or_year",
    }
)

# the same word means the same in every row of its column: it is asked about once
ASKED_ONCE_FLAWS = frozenset({"unknown_word", "says_nothing", "category_ambiguous"})

HIDDEN_ROW = "hidden_row"
HIDDEN_ROW_QUESTION = "这一行在表里被隐藏了，还算不算数？筛选时藏起来的，仍是有效的记录。"
TOTAL_DIFFERS = "total_differs"  # 合计 under a table is not the sum of what was read
# The row is still imported, with this cell empty and a notice.
EMPTIED_FLAWS = frozenset(
    [
        "says_nothing",
        "spoiled_id",
        "spoiled_phone",
        "rounded_id",
        "rounded_account",
        "unknown_word",
        "village_unknown",
    ]
)
# The row is imported as parsed, and the message ends with this.
ACCEPTED_FLAW_NOTICES = {
    "counted_items": "，按条数登记，原文留在备注里。",
    "without_names": "，按这个数登记，名称可以补上。",
    "counted_names": "，按人数登记，姓名留在备注里。",
    "check_digit": "，请核对；已照原样登记。",
    "not_read": "，这一栏空着，原文留在备注里。",
    "marked_number": "，按数字登记，原文留在备注里。",
    "no_fixed_day": "，这一栏空着，原文留在备注里。",
    "still_to_come": "，这一栏空着，原文留在备注里。",
}
# The cell's text is also copied to the remark.
COPIED_TO_REMARK = frozenset({"counted_items", "counted_names", "no_fixed_day", "still_to_come"})


def non_blocking_notice(register: str, field: str, code: str) -> str:
    """Return the end of the message if the flaw does not hold back its row, else ""."""
    if code in ACCEPTED_FLAW_NOTICES:
        return ACCEPTED_FLAW_NOTICES[code]
    harmless = code in EMPTIED_FLAWS and (
        code != "unknown_word" or BY_CODE[register].column(field).import_hints.ignore_if_unreadable
    )
    return "，这一栏先空着，其余照常登记。" if harmless else ""

"""Make the empty outline of a paper that the clerk describes in a line and a chat model writes."""

from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.writing.outlines.form import PaperOutline

OTHER = PaperOutline(
    slug="other",
    name="其他文稿",
    about="用一句话说明要写什么，请大模型起草",
    lines=(),
    parts=(),
)
MAX_LINE_CHARS = 200
MAX_REQUIREMENT_CHARS = 3000
MAX_TITLE_CHARS = 40
# Lines to start from, each with the name on its button. They are worded for a town.
READY_LINES = {
    "plan": (
        "工作要点",
        "下一年的人大工作要点，发给全体代表，分条写做什么、什么时候做，安排可以新拟，不回顾过去的工作，1500字",
    ),
    "chair": ("主席述职", "人大主席的个人述职报告，用第一人称，讲履职情况、不足和打算，1500字"),
    "exchange": ("交流发言", "在全县人大工作会上的交流发言，讲最有特色的一两项做法，1200字"),
    "study": ("调研报告", "调研报告，就调研最多的一个题目写情况、问题和建议，1500字"),
}
_FIRST_CLAUSE = lazy_re("[^，,。；;：:]+")
_SIZE = lazy_re("[0-9０-９一二两三四五六七八九十百千万]{2,} ?[余多来]?(?:个?字|分钟)|[1-9]分钟")


def described_form(line: str, register_slug: str = "", requirement: str = "") -> PaperOutline:
    """Return an empty outline for a paper that the clerk describes in one line. Raises Refused.

    The paper is on the town, or on one record of the register `register_slug`.
    """
    line = " ".join(line.split())
    if not any(map(str.isalnum, line)):
        raise Refused("请用一句话写明要什么文稿，如：在全县人大工作会上的交流发言，1200字。")
    if len(line) > MAX_LINE_CHARS:
        raise Refused(f"这一句话最多{MAX_LINE_CHARS}个字，其余的请写在“还有什么要告诉它的”里。")
    if len(requirement) > MAX_REQUIREMENT_CHARS:
        raise Refused(f"上级的通知和要告诉它的话最多{MAX_REQUIREMENT_CHARS}个字，请只留下要紧的。")
    scope = {"": "town", "deputies": "deputy"}.get(register_slug, "event")
    return OTHER.model_copy(
        update={
            "name": "文稿",
            "about": line,
            "requirement": requirement.strip(),
            "scope": scope,
            "books": (register_slug,) if register_slug else (),
        }
    )


def is_described(form: PaperOutline) -> bool:
    return form.slug == OTHER.slug


def working_title(line: str) -> str:
    """Return a description's first clause, used as the title until a chat model gives one."""
    clause = _FIRST_CLAUSE.search(line)
    return (clause[0] if clause else line).strip()[:MAX_TITLE_CHARS]


def names_size(line: str) -> bool:
    return _SIZE.search(line) is not None

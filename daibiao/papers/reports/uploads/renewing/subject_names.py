"""Find the blanks that stand for the name of the deputy, group or home whom a paper is about."""

from collections.abc import Iterator

from daibiao.figures.subjects import SubjectKind
from daibiao.lib.lazy_regex import lazy_re
from daibiao.text.prose.quantities.blanks import find_name_blanks

_BEFORE_A_DEPUTY = lazy_re(
    r"(?:(?:述职人|述职代表|报告人|姓\s*名)[：:\s]*|我[是叫]|人大代表[：:\s]*|^\s*)$"
)
# In a table, 县人大代表 labels a row of counts, and a row's first cell has no label at all.
_BEFORE_A_DEPUTY_IN_A_ROW = lazy_re(
    r"(?:述职人|述职代表|报告人|姓\s*名|我[是叫]|人大代表[：:])[：:\s]*$"
)
_AFTER_A_DEPUTY = lazy_re(r"代表(?!之家|小组|联络|团)|同志|的?(?:\d{4}年度?)?述职|\s*$|[，。\t]")
_NOUNS = {
    SubjectKind.GROUP: lazy_re(r"(?:人大)?(?:代表)?小组"),
    SubjectKind.HOME: lazy_re(r"(?:村|社区)?(?:人大)?代表(?:之家|联络站)"),
}


def find_subject_blanks(text: str, kind: SubjectKind) -> Iterator[tuple[int, int]]:
    """Yield the spans of blanks for the name of the paper's deputy, group or home: 述职人：XXX."""
    for blank in () if kind is SubjectKind.SESSION else find_name_blanks(text):
        before = text[: blank.start].rpartition("\n")[2]
        after = text[blank.end :].partition("\n")[0]
        if kind is SubjectKind.DEPUTY:
            label = _BEFORE_A_DEPUTY_IN_A_ROW if "\t" in before + after else _BEFORE_A_DEPUTY
            if blank.kind == "name" and label.search(before) and _AFTER_A_DEPUTY.match(after):
                yield blank.start, blank.end
        elif (noun := _NOUNS[kind].match(after)) and "、" not in blank.text:
            yield blank.start - before.endswith("第"), blank.end + noun.end()

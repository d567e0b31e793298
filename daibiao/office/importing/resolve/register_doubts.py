"""Find reasons to doubt that a table belongs to the register that its headings suggested."""

from collections import defaultdict
from itertools import islice

from daibiao.office.importing.drafts.context import ImportContext
from daibiao.office.importing.plan.model import TablePlan
from daibiao.office.parsing.lines import ImportPage, Name
from daibiao.office.parsing.schemas import register_schema
from daibiao.office.parsing.spelling import plain
from daibiao.office.parsing.subjects import registers_mentioned_in, registers_named_by
from daibiao.records.catalogue import BY_CODE, BY_SLUG

SAMPLE_LINES = 200
MIN_CONTRADICTED = 2


def doubt_register(
    plan: TablePlan, pages: list[ImportPage], context: ImportContext
) -> tuple[str, list[str]] | None:
    """Return why a table's detected register may be wrong, and register codes to offer.

    None if nothing contradicts the register, or a user has confirmed it.
    """
    own = next((page for page in pages if page.register == plan.register), None)
    if own is None or plan.register is None or plan.confirmed or plan.edited:
        return None
    title = plan.fingerprint.title
    named = sorted(BY_SLUG[slug].code for slug in registers_named_by(title))
    read = {BY_CODE[page.register].slug for page in pages if page.register}
    reason = _against_records(own, context)
    if not reason and read.isdisjoint(registers_mentioned_in(title) | registers_named_by(title)):
        reason = _against_title(own, named)
    if not reason:
        return None
    sentence = f"列名像“{BY_CODE[plan.register].name}”，但{reason}。请指明是哪本台账"
    return sentence, [*dict.fromkeys((*named, *plan.alternatives, plan.register))]


def _against_title(page: ImportPage, named: list[str]) -> str:
    """Return a reason if the title and an unread column both suggest another register, or ""."""
    for schema in map(register_schema, named):
        needed = {word for field in schema.fields if field.required for word in field.words}
        for column in page.unread:
            if plain(column.heading) in needed:
                return f"表名和“{column.heading}”一列像“{schema.name}”"
    return ""


def _against_records(page: ImportPage, context: ImportContext) -> str:
    """Return a reason if, read as a roster, many deputies' sex, birth or phone conflict, or ""."""
    if "person__name" not in page.headings:
        return ""
    stated: dict[tuple[str, str], set[str]] = defaultdict(set)
    for line in islice(page.lines, SAMPLE_LINES):
        name = line.values.get("person__name")
        if not isinstance(name, Name):
            continue
        stated[name.text, "性别"].add(line.values.get("person__sex", ""))
        stated[name.text, "出生年份"].add(str(line.values.get("person__birth", ""))[:4])
        stated[name.text, "电话"].add(line.values.get("person__phone", ""))
        if (found := context.people.only(name.text)) and found.person:
            stated[name.text, "性别"].add(found.person.sex)
            stated[name.text, "出生年份"].add(found.person.birth[:4])
    differing = [key for key, values in stated.items() if len(values - {""}) > 1]
    names, everyone = ({name for name, _ in keys} for keys in (differing, stated))
    if len(names) < MIN_CONTRADICTED or len(names) * 3 < len(everyone):
        return ""
    labels = "、".join(dict.fromkeys(label for _, label in differing))
    return f"这样读，{len(names)}名代表的{labels}与名册不符或前后不一"

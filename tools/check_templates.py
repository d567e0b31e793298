"""Check the layout of the Django templates: `python -m tools.check_templates [FILE…]`.

A template starts with a comment, has no line over 160 characters, and is indented by two spaces
with one block element to a line. docs/howto/add-a-page.md says where a line may be broken.
A phrase that some offices word differently, such as 主席团, goes through the filter `worded`.
A date goes through `day`, because Django's `date` writes 1月1日 where only the year is known.
What only one template includes stands in that template, inline or as a partial.
"""

import re
import sys
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path

from daibiao.lib.office_wording import VARIABLE_PHRASE

PACKAGE = Path(__file__).parent.parent / "daibiao"
TEMPLATES = PACKAGE / "web/templates"
RESCUE_PAGES = "rescue_pages"  # their own engine has only Django's filters
MAX_LINE_LENGTH = 160
MAX_FOLDED_LINES = 250  # a template stays apart if the one that includes it would grow beyond this
KEPT_APART = {
    # views also render these, by a computed name
    "desk/meeting/seats.html",
    "desk/meeting/votes.html",
    "desk/report/evidence_rows.html",
    # components that the gallery offers to every page
    "parts/icon.html",
    "parts/progress.html",
    "parts/steps.html",
    # the cards of one register, on the page that all registers share
    "desk/opinions/secrecy_card.html",
    "desk/rows/group_cards.html",
}
TEMPLATE_NAME = re.compile(r'(extends )?"([\w/]+\.html)[#"]')
BLOCK_ELEMENTS = (
    "article|aside|body|caption|dd|details|div|dl|dt|fieldset|figcaption|figure|footer|form|h[1-6]"
    "|head|header|legend|li|main|nav|ol|optgroup|option|p|section|summary|table|tbody|td|tfoot|th"
    "|thead|tr|ul"
)
BLOCK_START = re.compile(rf"<(?:{BLOCK_ELEMENTS})(?=[\s>{{]|$)")
COMMENT = re.compile(r"\{#.*?#\}")
# a line that holds nothing but a tag whose content follows on the next lines
LONE_START = re.compile(
    rf"<(?:{BLOCK_ELEMENTS})\b[^<>]*>|\{{% (?:if|elif|else|for|empty|with|block|part|joinlines"
    r"|partialdef)\b(?:(?!%\}).)*%\}"
)
END_OR_BRANCH = re.compile(r"</|\{% (?:end|elif|else|empty)")
TAG = re.compile(r"({%.*?%}|{{.*?}}|{#.*?#})")
VERBATIM_ELEMENT = re.compile(r"<(textarea|pre)\b[^>]*>(.*?)</\1>", re.DOTALL)
PART_TAGS = ("{% include ", "{% part ")
UNFILTERED_ARGUMENT = re.compile(r'(?<=\w=)"[^"]*"(?= )')


def find_unworded_phrases(source: str) -> Iterator[tuple[int, str]]:
    """Yield a line number and a message for each fixed phrase that lacks the filter `worded`.

    `{{ "代表之家" }}` is not reported: that is how a template says the product's name.
    """
    for number, line in enumerate(source.split("\n"), start=1):
        for piece in TAG.split(line):
            if piece.startswith(PART_TAGS):
                for argument in UNFILTERED_ARGUMENT.findall(piece):
                    if VARIABLE_PHRASE.search(argument):
                        yield number, f"write {argument}|worded"
            elif not TAG.fullmatch(piece):
                for phrase in VARIABLE_PHRASE.findall(piece):
                    yield number, f'write {{{{ "{phrase}"|worded }}}}'


def find_indented_values(source: str) -> Iterator[tuple[int, str]]:
    """Yield a line number and a message where indentation would become part of a user's text."""
    without_tags = TAG.sub("", source)  # a tag may hold a >, and never a line break
    for element in VERBATIM_ELEMENT.finditer(without_tags):
        if "\n " in element[2]:
            number = without_tags.count("\n", 0, element.start()) + 1
            yield number, f"do not indent the text of a <{element[1]}>"


def find_problems(source: str, *, has_day_filter: bool = True) -> Iterator[tuple[int, str]]:
    """Yield a line number and a message for each breach of the layout or the wording."""
    if not re.match(r"\{# \S.* #\}", source):
        yield 1, "start with a {# comment #} that says what this page or part is"
    yield from find_unworded_phrases(source)
    yield from find_indented_values(source)
    parent_indent = None
    for number, line in enumerate(source.split("\n"), start=1):
        if len(line) > MAX_LINE_LENGTH:
            yield number, f"line has {len(line)} characters; the limit is {MAX_LINE_LENGTH}"
        if has_day_filter and "|date" in line:
            yield number, "write |day instead of |date"
        code = COMMENT.sub("", line).strip(" ")
        if not code:
            continue
        indent = len(line) - len(line.lstrip(" "))
        if indent % 2 or code.startswith("\t"):
            yield number, "indent by multiples of two spaces"
        elif parent_indent not in {None, indent - 2} and not END_OR_BRANCH.match(code):
            yield number, "indent two spaces deeper than the enclosing tag"
        if BLOCK_START.search(code, pos=1):
            yield number, "start each block element on a line of its own"
        parent_indent = indent if LONE_START.fullmatch(code) else None


def find_single_includes(
    templates: Mapping[str, str], modules: Iterable[str]
) -> Iterator[tuple[str, str]]:
    """Yield the name and a message for each template that belongs inside its only includer.

    `templates` holds the source of every template by name, and `modules` that of the Python code.
    """
    used_otherwise = {name for module in modules for _, name in TEMPLATE_NAME.findall(module)}
    includers = defaultdict(list)
    for includer, source in templates.items():
        for extends, name in TEMPLATE_NAME.findall(source):
            if extends:
                used_otherwise.add(name)
            elif name != includer:
                includers[name].append(includer)
    for name in sorted(templates.keys() - used_otherwise - KEPT_APART):
        if len(includers[name]) == 1:
            [includer] = includers[name]
            if (templates[name] + templates[includer]).count("\n") <= MAX_FOLDED_LINES:
                yield name, f"only {includer} includes this; move it there, inline or as a partial"


def check_includes() -> list[str]:
    """Return a line of output for each of the product's templates that is needlessly apart."""
    templates = {
        path.relative_to(TEMPLATES).as_posix(): path.read_text(encoding="utf-8")
        for path in TEMPLATES.rglob("*.html")
    }
    modules = (
        path.read_text(encoding="utf-8")
        for path in PACKAGE.rglob("*.py")
        if "tests" not in path.relative_to(PACKAGE).parts
    )
    return [
        f"{TEMPLATES / name}:1: {message}\n"
        for name, message in find_single_includes(templates, modules)
    ]


def main(arguments: list[str]) -> int:
    paths = [Path(name) for name in arguments] or sorted(PACKAGE.rglob("*.html"))
    problems = [
        f"{path}:{number}: {message}\n"
        for path in paths
        for number, message in find_problems(
            path.read_text(encoding="utf-8"), has_day_filter=RESCUE_PAGES not in path.parts
        )
    ]
    if not arguments:
        problems += check_includes()
    sys.stdout.writelines(problems)
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))

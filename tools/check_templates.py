"""Check the layout of the Django templates: `python -m tools.check_templates [FILE…]`.

A template starts with a comment, has no line over 160 characters, and is indented by two spaces
with one block element to a line. docs/howto/add-a-page.md says where a line may be broken.
A phrase that some offices word differently, such as 主席团, goes through the filter `worded`.
A date goes through `day`, because Django's `date` writes 1月1日 where only the year is known.
"""

import re
import sys
from collections.abc import Iterator
from pathlib import Path

from daibiao.lib.office_wording import VARIABLE_PHRASE

PACKAGE = Path(__file__).parent.parent / "daibiao"
RESCUE_PAGES = "rescue_pages"  # their own engine has only Django's filters
MAX_LINE_LENGTH = 160
BLOCK_ELEMENTS = (
    "article|aside|body|caption|dd|details|div|dl|dt|fieldset|figcaption|figure|footer|form|h[1-6]"
    "|head|header|legend|li|main|nav|ol|optgroup|option|p|section|summary|table|tbody|td|tfoot|th"
    "|thead|tr|ul"
)
BLOCK_START = re.compile(rf"<(?:{BLOCK_ELEMENTS})(?=[\s>{{]|$)")
COMMENT = re.compile(r"\{#.*?#\}")
# a line that holds nothing but a tag whose content follows on the next lines
LONE_START = re.compile(
    rf"<(?:{BLOCK_ELEMENTS})\b[^<>]*>|\{{% (?:if|elif|else|for|empty|with|block|part|joinlines)\b"
    r"(?:(?!%\}).)*%\}"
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


def main(arguments: list[str]) -> int:
    paths = [Path(name) for name in arguments] or sorted(PACKAGE.rglob("*.html"))
    problems = [
        f"{path}:{number}: {message}\n"
        for path in paths
        for number, message in find_problems(
            path.read_text(encoding="utf-8"), has_day_filter=RESCUE_PAGES not in path.parts
        )
    ]
    sys.stdout.writelines(problems)
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))

"""The manual's Markdown as HTML: headings, paragraphs, lists, tables, pictures; nothing else.

Every sign of the text is escaped: no HTML of a manual page reaches the reader as HTML.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from functools import partial
from html import escape

PICTURE = re.compile(r"!\[([^\]]*)\]\(([^)\s]+)\)")
LINK = re.compile(r"\[([^\]]+)\]\(([^)\s]+)\)")
BOLD = re.compile(r"\*\*([^*]+)\*\*")
CODE = re.compile(r"`([^`]+)`")
HEADING = re.compile(r"^(#{1,3}) (.+)$")
NUMBERED = re.compile(r"^\d+\. ")
Address = Callable[[str], str]
Size = Callable[[str], tuple[int, int]]
InlineRenderer = Callable[[str], str]


def render_html(text: str, address: Address, size: Size) -> str:
    """Render the page. `address` maps a link target to its URL, `size` an image to its size."""
    inline = partial(_render_inline, address=address, size=size)
    blocks = re.split(r"\n[ \t]*\n", text.strip("\n"))
    return "\n".join(html for block in blocks for html in _render_block(block.splitlines(), inline))


def title_of(text: str) -> str:
    """The first heading."""
    match = re.search(r"^# (.+)$", text, re.MULTILINE)
    return match[1].strip() if match else ""


def lead_of(text: str) -> str:
    """The first sentence under the first heading, without marks; empty where there is none."""
    match = re.search(r"^# .+\n\n([^\W_][^\n。；]*[。；])", text, re.MULTILINE)
    return BOLD.sub(r"\1", match[1]).rstrip("；。") if match else ""


def _render_block(lines: list[str], inline: InlineRenderer) -> Iterator[str]:
    first = lines[0]
    heading = HEADING.match(first)
    if heading:
        level = len(heading[1])
        yield f"<h{level}>{inline(heading[2])}</h{level}>"
        if lines[1:]:
            yield from _render_block(lines[1:], inline)
    elif first.startswith("    "):
        code = "\n".join(escape(line[4:]) for line in lines)
        yield f'<pre tabindex="0"><code>{code}</code></pre>'
    elif first.startswith("- ") or NUMBERED.match(first):
        yield from _render_list(lines, inline)
    elif first.startswith("|"):
        yield from _render_table(lines, inline)
    else:
        yield f"<p>{inline(''.join(lines))}</p>"


def _render_list(lines: list[str], inline: InlineRenderer) -> Iterator[str]:
    tag = "ul" if lines[0].startswith("- ") else "ol"
    yield f"<{tag}>"
    for line in lines:
        yield f"<li>{inline(re.sub(r'^(- |[0-9]+[.] )', '', line.strip()))}</li>"
    yield f"</{tag}>"


def _render_table(lines: list[str], inline: InlineRenderer) -> Iterator[str]:
    rows = [[cell.strip() for cell in line.strip("| ").split("|")] for line in lines]
    yield "<table><thead><tr>"
    yield from (f'<th scope="col">{inline(cell)}</th>' for cell in rows[0])
    yield "</tr></thead><tbody>"
    for row in rows[2:]:
        yield f"<tr>{''.join(f'<td>{inline(cell)}</td>' for cell in row)}</tr>"
    yield "</tbody></table>"


def _render_inline(text: str, *, address: Address, size: Size) -> str:
    def picture(match: re.Match[str]) -> str:
        place = escape(address(match[2]))
        width, height = size(match[2])
        shape = f'width="{width}" height="{height}"'  # reserves space while the image loads
        return f'<img src="{place}" alt="{match[1]}" {shape} loading="lazy">'

    def link(match: re.Match[str]) -> str:
        return f'<a href="{escape(address(match[2]))}">{match[1]}</a>'

    safe = PICTURE.sub(picture, escape(text))
    safe = LINK.sub(link, safe)
    safe = BOLD.sub(r"<strong>\1</strong>", safe)
    return CODE.sub(r"<code>\1</code>", safe)

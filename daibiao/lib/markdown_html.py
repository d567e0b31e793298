"""Render a page of the user guide from Markdown to HTML.

HTML in the source is escaped, so a page cannot bring markup of its own.
"""

import re
from collections.abc import Callable
from functools import cache
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from markdown_it import MarkdownIt
    from markdown_it.token import Token

BOLD = re.compile(r"\*\*([^*]+)\*\*")
LinkResolver = Callable[[str], str]
ImageSize = Callable[[str], tuple[int, int]]


def render_html(text: str, resolve_link: LinkResolver, image_size: ImageSize) -> str:
    """Return the HTML. `resolve_link` maps a target to its URL, `image_size` to (width, height)."""
    parser = _parser()
    blocks = parser.parse(text)
    for index, block in enumerate(blocks):
        if block.type == "heading_open" and block.tag != "h1":
            block.attrSet("id", anchor_of(blocks[index + 1].content))
        elif block.type == "th_open":
            block.attrSet("scope", "col")
        elif block.type == "code_block":
            block.attrSet("tabindex", "0")  # so that a keyboard can scroll it
        for token in block.children or ():
            _adapt_inline(token, resolve_link, image_size)
    return str(parser.renderer.render(blocks, parser.options, {}))


def anchor_of(heading: str) -> str:
    """Return the anchor that a code host gives a heading, so that a link works in both places."""
    return re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-")


def title_of(text: str) -> str:
    """The first heading."""
    match = re.search(r"^# (.+)$", text, re.MULTILINE)
    return match[1].strip() if match else ""


def lead_of(text: str) -> str:
    """The first sentence under the first heading, without marks; empty where there is none."""
    match = re.search(r"^# .+\n\n([^\W_][^\n。；]*[。；])", text, re.MULTILINE)
    return BOLD.sub(r"\1", match[1]).rstrip("；。") if match else ""


@cache
def _parser() -> MarkdownIt:
    from markdown_it import MarkdownIt  # noqa: PLC0415 - only the help pages need it

    return MarkdownIt("commonmark", {"html": False, "xhtmlOut": False}).enable("table")


def _adapt_inline(token: Token, resolve_link: LinkResolver, image_size: ImageSize) -> None:
    if token.type == "softbreak":
        token.type = "text"  # a line break would show as a space between Chinese characters
    elif token.type == "link_open":
        token.attrSet("href", resolve_link(str(token.attrGet("href"))))
    elif token.type == "image":
        target = str(token.attrGet("src"))
        width, height = image_size(target)  # reserves space while the image loads
        token.attrs.update(src=resolve_link(target), width=width, height=height, loading="lazy")

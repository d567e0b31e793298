"""Visit the strings in a value that may be a text or JSON. Keys of objects are not visited.

Adjacent text nodes of an editor's tree are one string, since a mark may end inside a name.
"""

from collections.abc import Callable, Sequence
from itertools import accumulate, groupby, pairwise
from typing import Any

type TextNodes = Sequence[dict[str, Any]]


def texts_in(value: Any) -> list[str]:
    """Return the strings in the order of sorted keys, since PostgreSQL does not keep theirs."""
    texts: list[str] = []
    _collect_texts(value, texts)
    return texts


def _collect_texts(value: Any, texts: list[str]) -> None:
    if isinstance(value, str):
        texts.append(value)
    elif isinstance(value, dict):
        for key in sorted(value, key=str):
            _collect_texts(value[key], texts)
    elif isinstance(value, list | tuple):
        for is_text, group in groupby(value, key=_is_text_node):
            items = [*group]
            if is_text:
                texts.append("".join(node["text"] for node in items))
            for item in items:
                _collect_texts(item.get("marks") if is_text else item, texts)


def joined_texts(value: Any) -> str:
    """Return the strings as one text, a line for each."""
    return value if isinstance(value, str) else "\n".join(texts_in(value))


def map_texts(change: Callable[[str], str], value: Any) -> Any:
    """Return a copy with each string changed, in the order of `texts_in`."""
    if isinstance(value, str):
        return change(value)
    if isinstance(value, dict):
        changed = {key: map_texts(change, value[key]) for key in sorted(value, key=str)}
        return {key: changed[key] for key in value}
    if isinstance(value, list | tuple):
        items: list[Any] = []
        for is_text, group in groupby(value, key=_is_text_node):
            run = [*group]
            items += _map_run(change, run) if is_text else (map_texts(change, one) for one in run)
        return items
    return value


def _is_text_node(value: Any) -> bool:
    return isinstance(value, dict) and value.get("type") == "text" and "text" in value


def _map_run(change: Callable[[str], str], nodes: TextNodes) -> TextNodes:
    text = change("".join(node["text"] for node in nodes))
    changed = [
        node | {"marks": map_texts(change, node["marks"])} if "marks" in node else node
        for node in nodes
    ]
    bounds = [*accumulate((len(node["text"]) for node in nodes), initial=0)]
    if len(text) != bounds[-1]:
        return _with_other_length(changed, text)
    parts = (text[start:end] for start, end in pairwise(bounds))
    return [node | {"text": part} for node, part in zip(changed, parts, strict=True)]


def _with_other_length(nodes: TextNodes, text: str) -> TextNodes:
    """Return the nodes that still begin and end the text, around one without marks for the rest."""
    first, last = 0, len(nodes)
    while first < last and text.startswith(nodes[first]["text"]):
        text, first = text.removeprefix(nodes[first]["text"]), first + 1
    while first < last and text.endswith(nodes[last - 1]["text"]):
        text, last = text.removesuffix(nodes[last - 1]["text"]), last - 1
    return [*nodes[:first], *([{"type": "text", "text": text}] if text else []), *nodes[last:]]

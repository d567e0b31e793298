"""Access Office XML by local name, so that both Strict and Transitional files work."""

from lxml.etree import _Element as Node  # the only name that lxml gives the type

__all__ = ["Node", "attribute", "child", "children", "local_name", "value"]


def local_name(node: Node) -> str:
    """The name without its namespace; a comment has none."""
    return str(node.tag).rpartition("}")[2]


def attribute(node: Node, name: str) -> str | None:
    return next((str(v) for k, v in node.attrib.items() if str(k).endswith(f"}}{name}")), None)


def children(node: Node, name: str) -> list[Node]:
    return [*node.iterchildren(f"{{*}}{name}")]


def child(node: Node | None, *path: str) -> Node | None:
    for name in path:
        node = None if node is None else next(node.iterchildren(f"{{*}}{name}"), None)
    return node


def value(node: Node | None, *path: str) -> str | None:
    element = child(node, *path)
    return None if element is None else attribute(element, "val")

"""Run formatting that affects reading: hidden, struck through, superscript, underlined."""

from functools import cached_property

from daibiao.text.documents.ooxml import Node, attribute, child, children, value

HIDDEN = "隐藏文字"
STRUCK = "划掉的文字"
_UNREAD = {"vanish": HIDDEN, "strike": STRUCK, "dstrike": STRUCK}
_OFF = {"0", "false", "off"}
_DIGITS = str.maketrans("0123456789２３", "⁰¹²³⁴⁵⁶⁷⁸⁹²³")


def to_superscript(words: str) -> str:
    """Convert digits to superscript characters (m²); return other text unchanged."""
    return words.translate(_DIGITS) if words.strip().isdecimal() else words


class RunStyles:
    """Resolves a property from the run, then its style, then its paragraph's style."""

    def __init__(self, styles: Node | None) -> None:
        self._part = styles
        self._cache: dict[tuple[str, str], Node | None] = {}

    @cached_property
    def _styles(self) -> dict[str, Node]:
        every = [] if self._part is None else children(self._part, "style")
        return {attribute(each, "styleId") or "": each for each in every}

    def skip_reason(self, run: Node, paragraph_style: str) -> str:
        """Return why the run is not part of the text, or ""."""
        for name, kind in _UNREAD.items():
            setting = self._property(run, name, paragraph_style)
            if setting is not None and attribute(setting, "val") not in _OFF:
                return kind
        return ""

    def is_superscript(self, run: Node) -> bool:
        return value(self._property(run, "vertAlign")) == "superscript"

    def is_underlined(self, run: Node, paragraph_style: str) -> bool:
        setting = self._property(run, "u", paragraph_style)
        return setting is not None and attribute(setting, "val") != "none"

    def _property(self, run: Node, name: str, paragraph_style: str = "") -> Node | None:
        own = child(run, "rPr")
        setting = child(own, name)
        for style in (value(own, "rStyle"), paragraph_style):
            if setting is None and style:
                setting = self._style_property(style, name)
        return setting

    def _style_property(self, style: str, name: str) -> Node | None:
        """Look up a property in a style and those that it is based on."""
        if (style, name) not in self._cache:
            setting, definition = None, self._styles.get(style)
            for _ in self._styles:  # bounded, in case the styles form a cycle
                setting = child(definition, "rPr", name)
                if setting is not None or definition is None:
                    break
                definition = self._styles.get(value(definition, "basedOn") or "")
            self._cache[style, name] = setting
        return self._cache[style, name]

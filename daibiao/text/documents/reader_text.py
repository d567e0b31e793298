"""Read a text file, and refuse one that is damaged or no text."""

from daibiao.lib.file_content import decode_text
from daibiao.text.documents.errors import UnreadableDocument

_UNKNOWN = "认不出文字的编码，可能文件已损坏。请用记事本打开，另存为“UTF-8”编码的文本文件后再试。"
_BINARY = "这不是文本文件，也不是 Word 文件。请用 .docx 或 .txt 文件再试。"
_SAMPLE_SIZE = 20_000


def plain_text(data: bytes) -> str:
    """Return the text with LF line ends and no byte order mark. Raises UnreadableDocument."""
    try:
        text = decode_text(data)
    except UnicodeDecodeError as error:
        raise UnreadableDocument(_UNKNOWN) from error
    sample = text[:_SAMPLE_SIZE]
    if _is_of_another_script(sample) and data.startswith(sample.encode("gb18030")):
        raise UnreadableDocument(_UNKNOWN)
    if sum(map(_is_control, sample)) > 0.01 * len(sample):
        raise UnreadableDocument(_BINARY)
    return text.replace("\r\n", "\n").replace("\r", "\n")


def _is_of_another_script(text: str) -> bool:
    """GB18030 takes almost any bytes; those of another encoding give mostly unusual characters."""
    wide = [character for character in text if not character.isascii()]
    unusual = sum(not character.encode("gb2312", errors="ignore") for character in wide)
    return unusual > len(wide) / 3


def _is_control(character: str) -> bool:
    return character < " " and character not in "\t\r\n\f\v\x1a"

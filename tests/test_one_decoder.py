"""Documents and tables read the same bytes as the same text."""

import pytest

from daibiao.lib.sheets.detection import read_bytes
from daibiao.text.documents.errors import UnreadableDocument
from daibiao.text.documents.reader_text import plain_text

TEXTS = (
    "12月3日，代表们视察灌渠。\n邬翊珺、阚骞、逄昶参加。",
    "代表们视察了灌渠。\n随后召开座谈会，大家提出了意见和建议。",
    "姓名,性别\n王建国,男\n",
)


@pytest.mark.parametrize("text", TEXTS)
@pytest.mark.parametrize(
    "encoding", ["utf-8", "utf-8-sig", "gbk", "utf-16", "utf-16-le", "utf-16-be"]
)
def test_both_readers_give_the_text(text: str, encoding: str) -> None:
    data = text.encode(encoding)
    assert plain_text(data) == text
    assert read_bytes(data).sheets[0].rows == read_bytes(text.encode()).sheets[0].rows


def test_a_document_in_another_encoding_is_refused_and_not_garbled() -> None:
    text = "代表們視察了灌渠，隨後召開座談會，大家提出了意見和建議。"
    assert plain_text(text.encode()) == text
    with pytest.raises(UnreadableDocument, match="认不出文字的编码"):
        plain_text(text.encode("big5"))


def test_a_text_that_is_padded_with_nuls_is_read() -> None:
    assert plain_text(TEXTS[1].encode("gbk").ljust(512, b"\0")) == TEXTS[1]


def test_the_euro_sign_of_windows_is_refused_and_not_garbled() -> None:
    """Windows writes it as the byte 0x80, which none of Python's Chinese codecs knows."""
    assert plain_text(f"{TEXTS[1]}€".encode("gb18030")).endswith("€")
    with pytest.raises(UnreadableDocument):
        plain_text(TEXTS[1].encode("gbk") + b"\x80")

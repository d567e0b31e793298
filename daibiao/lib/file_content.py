"""Tell a file's type from its bytes, and decode them as text."""

# What Windows, WPS and other offices' systems write. Among all encodings, short files are misread.
ENCODINGS = ("utf-8", "utf-8-sig", "gb18030", "utf-16", "utf-16-le", "utf-16-be")
# Office files are containers, whose signatures say nothing of what is inside.
OLE_SIGNATURE = b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1"
ZIP_SIGNATURES = (b"PK\x03\x04", b"PK\x05\x06")

PDF, RTF = "application/pdf", "application/rtf"
JPEG, PNG, GIF = "image/jpeg", "image/png", "image/gif"
ARCHIVES = (
    "application/vnd.rar",
    "application/x-rar-compressed",
    "application/x-7z-compressed",
    "application/x-gzip",
)


def detect_media_type(data: bytes) -> str:
    """Return the likeliest media type, such as image/png, or "" if no signature is known."""
    import puremagic  # noqa: PLC0415 - most starts read no file

    matches = puremagic.magic_string(data) if data else []
    return matches[0].mime_type if matches else ""


def decode_text(data: bytes, errors: str = "strict") -> str:
    """Return the text without a byte order mark. Raises UnicodeDecodeError, as `errors` says."""
    import chardet  # noqa: PLC0415 - as above

    if data.endswith(b"\0\0") and b"\0" not in data.rstrip(b"\0"):  # padding, and no UTF-16
        data = data.rstrip(b"\0")
    found = chardet.detect(
        data, max_bytes=len(data) or 1, include_encodings=ENCODINGS, no_match_encoding="gb18030"
    )
    return data.decode(found["encoding"] or "utf-8", errors).lstrip("\ufeff")

"""File types are detected from content; unsupported files are refused with advice."""

from io import BytesIO

import pytest
from PIL import Image

from daibiao.core.files import pictures
from daibiao.core.files.audio_formats import AUDIO_TRACK, VIDEO_TRACK
from daibiao.core.files.pictures import SHORT_SIDE, normalize_picture
from daibiao.core.files.rules import FileKind, FileRejected, clean_file_name, kind_of, mime_type_of
from daibiao.core.files.tests.samples import (
    A_FILM,
    A_PDF,
    A_VOICE,
    a_photo,
    a_picture,
    a_webm,
    an_office_file,
)


@pytest.mark.parametrize(
    ("content", "kind"),
    [
        (a_photo(), FileKind.PICTURE),
        (a_picture("PNG"), FileKind.PICTURE),
        (a_picture("WEBP"), FileKind.PICTURE),
        (A_PDF, FileKind.PDF),
        (an_office_file("word/document.xml"), FileKind.WORD),
        (an_office_file("xl/workbook.xml"), FileKind.SHEET),
    ],
)
def test_file_type_is_detected_from_content(content: bytes, kind: FileKind) -> None:
    assert kind_of(content) is kind


@pytest.mark.parametrize(
    ("content", "ending"),
    [
        (A_VOICE, ".m4a"),
        (a_webm(AUDIO_TRACK), ".webm"),
        (b"OggS and on", ".ogg"),
        (b"#!AMR\n", ".amr"),
        (b"RIFF\0\0\0\0WAVEfmt ", ".wav"),
    ],
)
def test_phone_audio_formats_are_accepted(content: bytes, ending: str) -> None:
    assert kind_of(content) is FileKind.VOICE
    name = clean_file_name("录音.bin", FileKind.VOICE, content)
    assert name == f"录音{ending}"
    assert mime_type_of(FileKind.VOICE, name).startswith("audio/")


@pytest.mark.parametrize(
    ("content", "advice"),
    [
        (b"MZ\x90\0", "是程序"),
        (b"\0\0\0\x18ftypheic", "HEIC"),
        (b"\0\0\0\x18ftypisom", "录像"),
        (A_FILM, "不是照片"),
        (a_webm(VIDEO_TRACK), "录像"),
        (a_webm(AUDIO_TRACK, VIDEO_TRACK), "录像"),
        (b"II*\0", "TIFF"),
        (b"GIF89a", "GIF"),
        (b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1", "旧版"),
        (b"<svg onload='alert(1)'>", "请选 JPG"),
        (b"<html><script>", "请选 JPG"),
        (b"PK\x03\x04 and nothing more", "已损坏"),
        (an_office_file("photo.jpg"), "压缩包"),
        (an_office_file("word/document.xml", "word/vbaProject.bin"), "宏"),
    ],
)
def test_unsupported_file_is_refused_with_advice(content: bytes, advice: str) -> None:
    with pytest.raises(FileRejected, match=advice):
        kind_of(content)


def test_photo_is_rotated_upright_and_stripped_of_location() -> None:
    original = a_photo(400, 300)
    assert b"SECRETPLACE" in original
    picture = normalize_picture(original)
    assert (picture.width, picture.height) == (300, 400)
    assert b"SECRET" not in picture.content
    with Image.open(BytesIO(picture.content)) as image:
        assert not image.getexif()
        assert image.info.keys() <= {"jfif", "jfif_version", "jfif_unit", "jfif_density"}


@pytest.mark.slow
def test_a_large_photo_is_shrunk_and_a_long_screenshot_stays_readable() -> None:
    large = normalize_picture(a_photo(4000, 3000))
    assert min(large.width, large.height) == SHORT_SIDE
    long = normalize_picture(a_picture("PNG", size=(1080, 9000)))
    assert (long.width, long.height) == (1080, 9000)


def test_transparency_is_flattened_onto_white() -> None:
    picture = normalize_picture(a_picture("PNG", "RGBA"))
    with Image.open(BytesIO(picture.content)) as image:
        assert image.getpixel((5, 5)) == (255, 255, 255)


@pytest.mark.parametrize("mode", ["1", "L", "P", "LA", "I;16"])
def test_a_scan_in_black_or_grey_is_kept(mode: str) -> None:
    assert normalize_picture(a_picture("PNG", mode)).width == 60


@pytest.mark.slow
def test_a_damaged_picture_and_a_bomb_are_refused() -> None:
    whole = a_photo(900, 900)
    with pytest.raises(FileRejected, match="已损坏"):
        normalize_picture(whole[: len(whole) // 2])
    with pytest.raises(FileRejected, match="已损坏"):
        normalize_picture(b"\xff\xd8\xff and words")
    with pytest.raises(FileRejected, match="太大"):
        normalize_picture(a_picture("PNG", "1", (20_000, 20_000)))


@pytest.mark.slow
def test_pixel_limit_is_checked_from_the_image_header(monkeypatch: pytest.MonkeyPatch) -> None:
    """A camera's own JPEG may have as many dots as today's telephones make."""
    monkeypatch.setattr(pictures, "MAX_PIXELS", 10_000_000)
    assert normalize_picture(a_photo(8000, 4000)).width == SHORT_SIDE
    monkeypatch.setattr(Image.Image, "draft", None)  # nothing is asked of the decoder
    with pytest.raises(FileRejected, match="有 8000×4000 点，太大"):
        normalize_picture(a_photo(8000, 4000, progressive=True))


def test_file_name_drops_folders_and_gets_its_contents_extension() -> None:
    assert clean_file_name("C:\\照片\\会场.exe", FileKind.PICTURE, b"") == "会场.jpg"
    assert clean_file_name("../../etc/passwd", FileKind.PDF, b"") == "passwd.pdf"
    assert clean_file_name("", FileKind.PICTURE, b"") == "图片.jpg"
    assert clean_file_name("a\u202egpj.exe", FileKind.PDF, b"") == "agpj.pdf"
    assert len(clean_file_name("很" * 500, FileKind.WORD, b"")) == 120

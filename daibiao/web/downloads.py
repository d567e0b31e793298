"""Serve attachments and notice enclosures. The caller must have checked access."""

from collections.abc import Buffer, Iterable, Iterator
from io import BytesIO, RawIOBase
from zipfile import ZipFile

from django.http import FileResponse, Http404, HttpRequest, HttpResponse, StreamingHttpResponse
from django.utils.http import content_disposition_header

from daibiao.core.files.models import Attachment
from daibiao.core.files.queries import content_of, thumbnail_of
from daibiao.core.files.rules import mime_type_of

# A served file must not run scripts or load anything.
SANDBOX_POLICY = "default-src 'none'; style-src 'unsafe-inline'; sandbox"


def attachment_response(request: HttpRequest, attachment: Attachment) -> HttpResponse:
    """Serve a picture inline and any other file as a download. Raises Http404."""
    try:
        content = (
            thumbnail_of(attachment)
            if attachment.is_picture and "small" in request.GET
            else content_of(attachment)
        )
    except FileNotFoundError as error:
        raise Http404 from error
    response = HttpResponse(content, content_type=mime_type_of(attachment.kind, attachment.name))
    is_download = not attachment.is_picture or "save" in request.GET
    response.headers["Content-Disposition"] = (
        content_disposition_header(is_download, attachment.name) or "inline"
    )
    response.headers["Content-Security-Policy"] = SANDBOX_POLICY
    response.headers["X-Content-Type-Options"] = "nosniff"
    # its bytes never change, but who may see them may
    response.headers["Cache-Control"] = "private, max-age=600"
    return response


def download_response(name: str, content: bytes | memoryview) -> FileResponse:
    """Serve a notice's enclosure or returned file, always as a download and never inline."""
    return FileResponse(
        BytesIO(bytes(content)),
        as_attachment=True,
        filename=name,
        content_type="application/octet-stream",
    )


def zip_response(name: str, files: Iterable[tuple[str, bytes]]) -> StreamingHttpResponse:
    """Return the download of a ZIP that sends each file, by its name, as soon as it is made."""

    def chunks() -> Iterator[bytes]:
        with ZipFile(pipe := _Pipe(), "w") as archive:
            for file_name, content in files:
                archive.writestr(file_name, content)
                yield pipe.take()
        yield pipe.take()

    disposition = content_disposition_header(as_attachment=True, filename=name) or ""
    headers = {"Content-Disposition": disposition, "X-Accel-Buffering": "no"}
    return StreamingHttpResponse(chunks(), content_type="application/zip", headers=headers)


class _Pipe(RawIOBase):
    """A file that cannot seek, and forgets what has been taken from it."""

    def __init__(self) -> None:
        self._parts: list[bytes] = []

    def write(self, data: Buffer) -> int:
        self._parts.append(bytes(data))
        return len(self._parts[-1])

    def take(self) -> bytes:
        parts, self._parts = self._parts, []
        return b"".join(parts)

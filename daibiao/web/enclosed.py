"""Serve a notice's enclosure or returned file, always as a download and never inline."""

from __future__ import annotations

from io import BytesIO

from django.http import FileResponse


def download_response(name: str, content: bytes | memoryview) -> FileResponse:
    return FileResponse(
        BytesIO(bytes(content)),
        as_attachment=True,
        filename=name,
        content_type="application/octet-stream",
    )

"""Crops of a photographed sheet, shown beside the values read from them."""

from dataclasses import dataclass

from django.http import Http404, HttpRequest, HttpResponse
from django.urls import reverse
from django.views.decorators.http import require_safe

from daibiao.core.files.pictures import normalize_picture
from daibiao.office.importing.models import ImportJob, JobSheet
from daibiao.office.importing.write.job_files import folder
from daibiao.web.desk.imports.access import get_job

AN_HOUR = 3600
CROP_MARGIN = 4  # pixels around the cell, so that a sign on the line is seen whole


@dataclass(frozen=True)
class PhotoCrop:
    """The part of a sheet's photograph that shows one cell; `box` is "x y width height"."""

    address: str
    box: str
    width: int
    height: int


def find_crop(sheet: JobSheet, field: str, line: int) -> PhotoCrop | None:
    """Return the crop of a field's cell, or None if there is no photograph or no such cell."""
    column, lines = sheet.places.get(field), sheet.cuts
    if not lines or column is None:
        return None
    across, down = lines["across"], lines["down"]
    if column + 1 >= len(across) or line >= len(down):
        return None
    left, top = across[column] - CROP_MARGIN, down[line - 1] - CROP_MARGIN
    box = left, top, across[column + 1] + CROP_MARGIN - left, down[line] + CROP_MARGIN - top
    return PhotoCrop(
        address=reverse("import-picture", args=[sheet.job_id, sheet.pk]),
        box=" ".join(map(str, box)),
        width=lines["width"],
        height=lines["height"],
    )


@require_safe
def serve_photo(request: HttpRequest, pk: int, sheet: int) -> HttpResponse:
    """Serve the uploaded photograph, upright and without camera metadata."""
    _, job, _ = get_job(request, pk)
    stored = _stored_name(job, job.sheets.filter(pk=sheet).exclude(cuts={}).first())
    path = folder(job.folder) / stored
    if not stored or not path.is_file():
        raise Http404
    response = HttpResponse(normalize_picture(path.read_bytes()).content, content_type="image/jpeg")
    response.headers["Cache-Control"] = f"private, max-age={AN_HOUR}"
    return response


def _stored_name(job: ImportJob, sheet: JobSheet | None) -> str:
    names = {name: stored for name, stored, _ in job.files}
    return str(names.get(sheet.file, "")) if sheet else ""

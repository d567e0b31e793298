"""Access checks: an import is visible only to those who may write in its township."""

from django.core.exceptions import PermissionDenied
from django.http import Http404, HttpRequest

from daibiao.core.people.queries import author_of
from daibiao.core.registers.author import Author
from daibiao.core.registers.personal_data import PersonalData
from daibiao.office.importing.jobs.plan_changes import check_corrected_upload
from daibiao.office.importing.models import ImportBatch, ImportJob
from daibiao.records.catalogue import BY_CODE
from daibiao.web.desk.access import Desk, get_desk

READS_ONLY = "您的账号只能看这个乡镇的台账，不能导入。"
LEFT_TO_THE_CLERK = (
    "文件里有{register}，要由本乡镇人大干事核对。文件已收下，请干事在“导入 Excel”里接着办。"
)


def get_writable_desk(request: HttpRequest) -> tuple[Desk, Author]:
    """Return the user's desk and author for importing. Raises NotLoggedIn, PermissionDenied."""
    desk = get_desk(request)
    if not desk.may_write:
        raise PermissionDenied(READS_ONLY)
    return desk, author_of(request.user)


def get_job(request: HttpRequest, pk: int) -> tuple[Desk, ImportJob, Author]:
    """Return what `get_job_for_grid` does; also queue a full preview if a file was corrected."""
    desk, job, by = get_job_for_grid(request, pk)
    check_corrected_upload(job=job, by=by)
    return desk, job, by


def get_job_for_grid(request: HttpRequest, pk: int) -> tuple[Desk, ImportJob, Author]:
    """Return the desk, the job and the author, if the user may see what the job holds.

    Raises NotLoggedIn, PermissionDenied, or Http404 (also for another township's job).
    """
    desk, job, by = get_job_status(request, pk)
    if job.is_open:
        # Refused, not masked: a grid of masks could be corrected and written over the real cells.
        if job.made_by != desk.user.pk:
            desk.must_see(PersonalData.WORKBOOK)
        if not desk.may_see(PersonalData.WORKBOOK):
            _must_see_registers(desk, job)
    return desk, job, by


def _must_see_registers(desk: Desk, job: ImportJob) -> None:
    """Raise PermissionDenied unless the user may see unmasked every register in the job.

    The preview of one's own file also quotes the stored records that it would change.
    """
    for code in job.sheets.filter(register__in=BY_CODE).values_list("register", flat=True):
        if not desk.may_unmask(BY_CODE[code]):
            raise PermissionDenied(LEFT_TO_THE_CLERK.format(register=BY_CODE[code].name))


def get_job_status(request: HttpRequest, pk: int) -> tuple[Desk, ImportJob, Author]:
    """Return the desk, the import job and the author, for a view that shows no job content."""
    desk, by = get_writable_desk(request)
    job = ImportJob.objects.filter(pk=pk, township=desk.town).select_related("township").first()
    if job is None:
        raise Http404
    return desk, job, by


def get_batch(request: HttpRequest, pk: int) -> tuple[Desk, ImportBatch, Author]:
    desk, by = get_writable_desk(request)
    batch = ImportBatch.objects.filter(pk=pk, township=desk.town).first()
    if batch is None:
        raise Http404
    return desk, batch, by

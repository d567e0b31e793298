"""Store past reports with their pictures and Word files, as templates of a town or a county."""

from collections.abc import Callable, Collection
from contextlib import suppress
from dataclasses import replace
from functools import partial

from django.db import transaction
from django.utils import timezone

from daibiao.core.files.actions import attach_picture, detach_from_county_row, link_attachment
from daibiao.core.files.queries import content_of, files_of
from daibiao.core.places.models import County, Township
from daibiao.core.places.shared_rows import as_shared, save_shared
from daibiao.core.registers.actions import delete, save
from daibiao.core.registers.author import Author
from daibiao.lib.personal_numbers import NumberKind
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.drafts.cell_links import cells_by_key, linked_cells, with_linked_cells
from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.drafts.origins import with_origins_in
from daibiao.papers.reports.drafts.parsing import UploadedReport, parse_file
from daibiao.papers.reports.drafts.tree import dump_document, load_document
from daibiao.papers.reports.export.word_files import read_word_file, store_upload
from daibiao.papers.reports.models import Template
from daibiao.records.catalogue.reader import OUTSIDER, Reader
from daibiao.text.documents.package_words import words_of_package


@transaction.atomic
def save_town_template(
    *, township: Township, name: str, past: UploadedReport, by: Author
) -> Template:
    """Store a template, replacing one of the same name. Raises ValidationError or NotAllowed."""
    given = past
    name, past = without_residents(name, past, [township.pk])
    existing = Template.with_deleted.filter(township=township, name=name).first()
    template = existing or Template(township=township, name=name)
    _fill(template, past.document)
    save(row=template, township=township.pk, by=by)
    attached = {file.brought: file for file in files_of(template)}
    old = [file for digest, file in attached.items() if digest not in past.pictures]
    if old:
        delete(rows=old, township=township.pk, by=by, verb="detach")
    for digest, picture in past.pictures.items():
        if digest not in attached:
            attach_picture(
                row=template, township=township.pk, brought=digest, picture=picture, by=by
            )
    if file := store_upload(given, given.text):
        link_attachment(attachment=file, row=template, township=township.pk, by=by)
    return template


@transaction.atomic
def save_county_template(
    *, county: County, name: str, past: UploadedReport, by: Author
) -> Template:
    """Store a template for all of a county's townships, replacing one of the same name.

    Raises ValidationError, NotAllowed, NamesResidents; then nothing is written.
    """
    by.must_write_county(county.pk)
    towns = Township.objects.filter(county=county).values_list("pk", flat=True)
    given = past
    name, past = without_residents(name, past, [*towns])
    existing = Template.objects.filter(county=county, name=name).first()
    template = existing or Template(county=county, name=name)
    hide = mask_for_all_towns(given.package, [*towns])
    file, draft = store_upload(given, hide(given.text), hide), past.document.draft
    if file:  # it has lost its tracked changes and hidden rows, so later paragraphs have moved up
        draft = with_origins_in(draft, parse_file(content_of(file)).document.draft)
    _fill(template, _with_links_of(existing, Document(draft)) if existing else Document(draft))
    save_shared(row=template, by=by)
    attached = {file.brought: file for file in files_of(template)}
    old = [file for digest, file in attached.items() if digest not in past.pictures]
    detach_from_county_row(attachments=old, by=by)
    for digest in past.pictures.keys() - attached.keys():
        picture = past.pictures[digest]
        attach_picture(row=template, township=None, brought=digest, picture=picture, by=by)
    if file:
        link_attachment(attachment=file, row=template, township=None, by=by)
    return template


def mask_for_all_towns(package: bytes, towns: Collection[int]) -> Callable[[str], str]:
    """Return a function that masks residents in a file shared with every town.

    Mobile numbers are masked only if the file names a resident; otherwise they are the county's.
    """
    reader, words = Reader(OUTSIDER, towns), words_of_package(package) or ""
    phones = {NumberKind.MOBILE} if reader.hide_people(words) != words else set()
    return partial(_anonymize, reader, phones)


def without_residents(
    name: str, past: UploadedReport, towns: Collection[int]
) -> tuple[str, UploadedReport]:
    """Return a template's name and upload with 某 for residents and X in mobile numbers.

    Any user may read a template.
    """
    anonymize = partial(_anonymize, Reader(OUTSIDER, towns), {NumberKind.MOBILE})
    draft = past.document.draft.with_words(anonymize(past.text))
    return anonymize(name), replace(past, document=Document(draft))


def _anonymize(reader: Reader, numbers: Collection[NumberKind], text: str) -> str:
    signs = list(text)
    for at, shown in enumerate(reader.star(text, numbers)):
        if shown != text[at]:
            signs[at] = "某" if text[at].isalpha() else "X"
    return "".join(signs)


def set_template_borrowed(*, template: Template, is_borrowed: bool, by: Author) -> None:
    """Store whether a town's template is another office's. Raises NotAllowed."""
    if template.township_id and template.is_borrowed != is_borrowed:
        template.is_borrowed = is_borrowed
        save(row=template, township=template.township_id, by=by)


def set_template_deleted(*, template: Template, is_deleted: bool, by: Author) -> None:
    """Take a town's template off every list, or bring it back. Raises NotAllowed."""
    template.deleted_at = timezone.now() if is_deleted else None
    save(row=template, township=template.township_id or 0, by=by)


def text_of_template(template: Template) -> str:
    return load_document(template.document).draft.text


def document_to_renew(template: Template) -> Document:
    """Return a template's stored text as a document, without ties to statistics."""
    return Document(load_document(template.document).draft.without_chips())


def document_to_fill(template: Template) -> Document:
    """Return a template's document, parsed from its unmasked Word or Excel file if it has one."""
    with suppress(Refused):
        if package := read_word_file(template):
            return parse_file(package).document
    return document_to_renew(template)


def _with_links_of(template: Template, new: Document) -> Document:
    """Return the `new` document with its cells tied to the same statistics as the template's.

    Cells without a label are told apart only by their order, so all cells must be the same.
    """
    old = load_document(template.document).draft
    old_keys, new_keys = (
        [key for key, _ in cells_by_key(draft.text)] for draft in (old, new.draft)
    )
    links = {key: chip for key, chip in linked_cells(old).items() if key[0] or old_keys == new_keys}
    return with_linked_cells(new, links)


def _fill(template: Template, document: Document) -> None:
    template.document = dump_document(document)
    template.is_borrowed = template.deleted_at = None


@transaction.atomic
def withdraw_template(*, template: Template, by: Author) -> None:
    """Withdraw a template; reports that began from it keep their words. Raises NotAllowed."""
    by.must_write_county(template.county_id or 0)
    whole = Template.objects.filter(pk=template.pk)  # the log keeps all of it
    delete(rows=whole, township=0, by=as_shared(by), verb="withdraw")

"""Redact every text shown on the public pages behind a QR code, and in their preview."""

from collections.abc import Collection
from dataclasses import replace
from functools import cached_property

from daibiao.core.places.models import Township
from daibiao.core.registers.public_numbers import is_public
from daibiao.lib.id_numbers import mask_id_numbers
from daibiao.lib.personal_numbers import PHONE_KINDS, NumberKind
from daibiao.papers.reports.facts.cleared_news import NewsPassage
from daibiao.papers.reports.facts.privacy import ResidentNames
from daibiao.papers.reports.writing.sheet.outgoing import LEFT_OUT
from daibiao.papers.reports.writing.sheet.private_clauses import leave_out_private
from daibiao.papers.reports.writing.sheet.public_text import PublicText
from daibiao.records.catalogue.reader import OUTSIDER, Reader
from daibiao.text.prose.name_tagger.names import is_tagger_available


class _NoticeText(PublicText):
    """Masks names in an office's notice, except officials' and likely ordinary words."""

    def _name(self, name: str, doubt: str) -> NewsPassage:
        passage = super()._name(name, doubt)
        return replace(passage, is_held=passage.is_preselected)


class PublicGate:
    """Redacts one town's texts for public pages; it loads the records once, on first use."""

    def __init__(self, town: Township) -> None:
        self._town = town

    @cached_property
    def _residents(self) -> ResidentNames:
        return ResidentNames(Township.objects.filter(pk=self._town.pk))

    @cached_property
    def _reader(self) -> Reader:
        return Reader(OUTSIDER, [self._town.pk])

    def clear(self, text: str) -> str:
        """Return a resident's words without anybody's name, telephones and private matters."""
        return self._clear(text, PublicText, PHONE_KINDS)

    def clear_notice(self, text: str) -> str:
        """Like `clear`, for an office's text, which may name an official and say whom to call."""
        return self._clear(text, _NoticeText, ())

    def _clear(self, text: str, reading: type[PublicText], phones: Collection[NumberKind]) -> str:
        """Return the redacted text; only （略） if the name tagger is unavailable."""
        if not text.strip():
            return text
        if not is_tagger_available():
            return LEFT_OUT
        masked = mask_id_numbers(self._reader.star(text, phones), is_public)
        masked = reading(text, self._residents).star(masked)
        return leave_out_private(text, masked)

"""The one gate for the words that a visitor reads behind a QR code, and for their preview."""

from functools import cached_property

from daibiao.core.places.models import Township
from daibiao.core.registers.public_numbers import is_public
from daibiao.lib.id_numbers import mask_id_numbers
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.personal_numbers import NumberKind
from daibiao.lib.private_matters import is_private_matter
from daibiao.papers.reports.writing.facts.privacy import ResidentNames
from daibiao.papers.reports.writing.sheet.outgoing import LEFT_OUT
from daibiao.papers.reports.writing.sheet.public_text import PublicText
from daibiao.records.catalogue.reader import OUTSIDER, Reader
from daibiao.text.prose.name_tagger.names import is_tagger_available

_CLAUSE = lazy_re(r"[\w.%、*]+")


class PublicGate:
    """Clears the texts of one town. It reads the records once, when the first text comes."""

    def __init__(self, town: Township) -> None:
        self._town = town

    @cached_property
    def _residents(self) -> ResidentNames:
        return ResidentNames(Township.objects.filter(pk=self._town.pk))

    @cached_property
    def _reader(self) -> Reader:
        return Reader(OUTSIDER, [self._town.pk])

    def clear(self, text: str, *, keeps_mobiles: bool = False) -> str:
        """Return the text without residents, likely names, numbers and private matters.

        A landline stays, being an office's as a rule. While names cannot be recognised, all of the
        text is left out.
        """
        if not text.strip():
            return text
        if not is_tagger_available():
            return LEFT_OUT
        masked = self._reader.star(text, () if keeps_mobiles else {NumberKind.MOBILE})
        masked = PublicText(text, self._residents).star(mask_id_numbers(masked, is_public))
        return _CLAUSE.sub(lambda one: LEFT_OUT if is_private_matter(one[0]) else one[0], masked)

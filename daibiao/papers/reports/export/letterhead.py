"""The letterhead (版头) and imprint (版记) that an office adds to a report that it sends out."""

from dataclasses import dataclass

from daibiao.text.documents.paper import Header, Imprint


@dataclass(frozen=True, kw_only=True)
class ReportLetterhead:
    """Letterhead fields, all optional. `mark` is the issuer's name in the red header, if any."""

    mark: str = ""
    number: str = ""
    signer: str = ""
    copies_to: str = ""
    printed_by: str = ""
    printed_on: str = ""

    @property
    def header(self) -> Header | None:
        return Header(self.mark, self.number, self.signer) if self.mark else None

    @property
    def imprint(self) -> Imprint | None:
        if not (self.printed_by or self.copies_to):
            return None
        return Imprint(self.printed_by, self.printed_on, self.copies_to)

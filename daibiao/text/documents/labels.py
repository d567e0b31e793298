"""Labels with a QR code, to be cut from sheets of A4."""

from collections.abc import Iterable
from dataclasses import asdict, dataclass

from daibiao.lib.qr import drawing
from daibiao.text.documents.pdf import available_families, typeset


@dataclass(frozen=True, kw_only=True)
class Label:
    """The QR code label for a home's door."""

    town: str
    home: str
    address: str


def write_labels(items: Iterable[Label]) -> bytes:
    """Six to a sheet of A4, with lines to cut along."""
    drawn = [{**asdict(label), "code": drawing(label.address)} for label in items]
    return typeset("labels.typ", {"labels": drawn, "fonts": available_families()})

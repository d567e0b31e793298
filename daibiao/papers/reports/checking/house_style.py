"""Read and save an office's proofreading settings."""

from daibiao.core.places.models import Township
from daibiao.core.registers.actions import save
from daibiao.core.registers.author import Author
from daibiao.papers.reports.models import ProofreadingSettings
from daibiao.text.proofreading.facts import HouseStyle


def settings_of(township: Township) -> ProofreadingSettings:
    """Return the town's stored proofreading settings, or unsaved empty ones."""
    stored = ProofreadingSettings.objects.filter(township=township).first()
    return stored or ProofreadingSettings(township=township)


def house_style(township: Township) -> HouseStyle:
    row = settings_of(township)
    pairs = map(str.split, row.corrections.splitlines())
    return HouseStyle(
        disabled_rules=frozenset(row.disabled_rules.split()),
        accepted_words=tuple(row.accepted_words.split()),
        corrections=tuple((wrong, right) for wrong, right in pairs),
    )


def save_settings(*, row: ProofreadingSettings, by: Author) -> None:
    """Validate and save an office's proofreading settings. Raises NotAllowed, ValidationError."""
    save(row=row, township=row.township_id, by=by)

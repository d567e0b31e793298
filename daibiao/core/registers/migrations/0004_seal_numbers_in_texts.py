"""Mask the identity and card numbers in all stored texts, and keep them encrypted.

The audit log stays as it is. Upgrading and restoring rebuild the search index afterwards.
"""

from django.apps.registry import Apps
from django.db import migrations

from daibiao.core.registers.number_migration import seal_stored_texts, unseal_stored_texts
from daibiao.core.registers.resealing import for_migration

# Earlier releases encrypted an import's cells for identity numbers, but not for card numbers.
seal_imports, _ = for_migration("exchange")
seal_files, unseal_files = for_migration("rollup")


def seal_imports_and_files(apps: Apps, editor: object) -> None:
    # Sealing makes a key where the office's own is missing; without such rows none is needed.
    if any(
        apps.get_model("exchange", name).objects.exists() for name in ("ImportJob", "ImportBatch")
    ):
        seal_imports(apps, editor)
    files = ("Enclosure", "HandedUp", "Returned", "TakenIn")
    if any(apps.get_model("rollup", name).objects.exists() for name in files):
        seal_files(apps, editor)


class Migration(migrations.Migration):
    dependencies = [
        ("activities", "0006_outcome_and_hours"),
        ("api", "0001_tokens"),
        ("congress", "0008_phone_polls"),
        ("consents", "0001_let_things_be_shown"),
        ("dossier", "0003_handouts_and_announcements"),
        ("elections", "0006_province_level"),
        ("entries", "0001_initial"),
        ("events", "0008_corrections"),
        ("exchange", "0013_columns_in_the_remark"),
        ("files", "0004_result_photos"),
        ("homes", "0004_standards_of_a_county"),
        ("households", "0007_shared_households"),
        ("jottings", "0001_initial"),
        ("matters", "0018_letters_and_contacts"),
        ("money", "0007_seal_card_numbers"),
        ("notices", "0003_mend_words"),
        ("people", "0010_province_level"),
        ("places", "0010_home_introduction"),
        ("plans", "0004_industry"),
        ("registers", "0003_sealed_numbers"),
        ("reminders", "0002_mend_words"),
        ("reports", "0011_proofreading_settings"),
        ("rollup", "0004_seal_files_with_numbers"),
        ("slips", "0001_slips"),
        ("supervision", "0007_project_appraisal"),
    ]
    operations = [
        migrations.RunPython(seal_stored_texts, unseal_stored_texts),
        migrations.RunPython(seal_imports_and_files, unseal_files),
    ]

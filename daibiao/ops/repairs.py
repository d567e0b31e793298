"""Repair what earlier releases left, where that must go through the audited write path."""

from daibiao.core.registers.author import Author
from daibiao.county.table_requests import clean_stored_tables
from daibiao.office.entries.period_subsidies import store_logged_lists
from daibiao.office.importing.write.interrupted_batches import revert_interrupted
from daibiao.ops.missing_origins import add_missing_origins
from daibiao.ops.stored_files import clear_stored_files
from daibiao.ops.stray_keys import mend_joined_towns
from daibiao.ops.unplaced_links import place_stored_links
from daibiao.records.matters.anonymization import hide_speakers_in_answers


def repair_after_migrating() -> None:
    """Run in the transaction of an upgrade or a restore, once the tables are today's."""
    mend_joined_towns()
    revert_interrupted()
    clear_stored_files()
    clean_stored_tables()
    hide_speakers_in_answers(by=Author.operator())
    store_logged_lists(by=Author.operator())
    place_stored_links()
    add_missing_origins()

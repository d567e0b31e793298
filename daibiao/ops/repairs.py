"""Repair what earlier releases left, where that must go through the audited write path."""

from daibiao.office.importing.write.interrupted_batches import revert_interrupted
from daibiao.ops.stray_keys import mend_joined_towns


def repair_after_migrating() -> None:
    """Run in the transaction of an upgrade or a restore, once the tables are today's."""
    mend_joined_towns()
    revert_interrupted()

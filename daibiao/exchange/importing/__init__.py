"""An import as a whole: evaluated without a lock, written in one transaction, undone."""

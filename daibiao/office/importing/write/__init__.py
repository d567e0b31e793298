"""Run an import as a whole: evaluate it without a lock, commit it, or undo it."""

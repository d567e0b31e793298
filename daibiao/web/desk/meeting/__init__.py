"""Pages that prepare, run and follow up a meeting."""

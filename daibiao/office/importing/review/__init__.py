"""Let a user review an import: answer questions, correct the reading, restore overwritten rows."""

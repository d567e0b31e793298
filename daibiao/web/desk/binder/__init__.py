"""迎检台账: the bound volume, its checklist, and the papers of one event."""

"""Pages that create, edit, sign off and export reports."""

"""The list of any register, with filters, search, bulk actions and printing."""

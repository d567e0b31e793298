"""Pages that need no login: submissions, receipts, check-in and the hall screen."""

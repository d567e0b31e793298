"""Draft papers from the records, renew past reports, and sign and export them."""

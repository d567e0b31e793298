"""Draft official papers from the records, update past reports, and sign and export them."""

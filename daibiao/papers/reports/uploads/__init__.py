"""The rules that update an uploaded past report for this year (`renewing/`)."""

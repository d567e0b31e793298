"""Everything that is written from the records: reports, forms, meeting papers and boards."""

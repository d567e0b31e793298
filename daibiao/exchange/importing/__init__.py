"""One import as a whole: judged without a lock, written in pieces, kept, taken back."""

"""Model official documents, write them as Word, PDF, HTML or text, and read them back."""

"""Chinese text, Word and PDF, without Django."""

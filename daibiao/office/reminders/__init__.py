"""Work lists, deadlines and daily digests over all registers."""

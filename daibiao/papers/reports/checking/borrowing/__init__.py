"""Find names and times that a paper copied from another paper and the town's records lack."""

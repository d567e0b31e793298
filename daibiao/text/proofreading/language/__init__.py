"""Which characters sound or look alike, and what may be a name."""

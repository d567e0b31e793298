"""The ways in and out of the registers, and the office's work lists."""

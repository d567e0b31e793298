"""Recognise and parse the ways in which clerks lay out tables; used by detection and execution."""

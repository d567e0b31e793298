"""Parsers for whole-sheet layouts: months, sign-up chains, group cards, sideways tables."""

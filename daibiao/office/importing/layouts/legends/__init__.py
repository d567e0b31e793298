"""Expands the abbreviations, codes, words, symbols and colours that a workbook defines."""

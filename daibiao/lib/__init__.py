"""Helpers without Django: dates, numerals, names, files, encryption and spreadsheets."""

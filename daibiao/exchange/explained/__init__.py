"""What a workbook explains itself, written out: its short names, codes, words, signs, colours."""

"""Find people's names in running text with Baidu LAC's tagger. Start at `names.py`."""

"""Find the texts that let a paper cite a record as an example: problem, action and result.

The program never cuts words out of a text. `story.py` holds the parts, `sources.py` finds the short
texts that can be quoted whole, `achievements.py` says whether the thing was done, and `hints.py`
finds the names and private matters that a person should notice first.
"""

"""The story of a record (事例): its problem, the action taken and the result.

The program never cuts words out of a text. `sources.py` finds the texts of a record and offers
the short ones whole, `story.py` joins them with the clerk's words, `achievements.py` says whether
the thing was done, and `hints.py` finds what a person should notice before choosing.
"""

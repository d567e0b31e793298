"""Declare how papers word the records of each register: one `RegisterWording` for each.

`declaration.py` explains the options and `validation.py` rejects an entry that cannot work. The
other modules hold the entries, by subject; `facts/kinds.py` collects them.

Stored papers cite kinds and details by name, and keep a digest of each line that they rest on. So
rename none, and expect those papers to ask for a review when a line is reworded.
"""

"""Declare how papers word the records of each register: one `RegisterWording` for each.

`declaration.py` explains the options and `validation.py` rejects an entry that cannot work. The
other modules hold the entries, by area of work; `facts/kinds.py` collects them.

Stored papers cite record kinds and fields by name, and keep a digest of each record's description.
So rename none, and expect those papers to ask for a review when a description is reworded.
"""

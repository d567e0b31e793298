"""The story of a record (事例): its problem, the action taken and the result.

`story.py` joins what the clerk wrote with what `from_columns.py` or `from_news.py` proposes.
`anonymizing.py` keeps private persons out of a proposal.
"""

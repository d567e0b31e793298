"""Write a paper from the records: by sentence patterns, or as a fact sheet for a model.

`totals/` counts and `stories/` tells a record. `facts/` chooses and cites them, `sentences/` words
them and `outlines/` arranges the paper. `sheet/` words the same facts for a model.
"""

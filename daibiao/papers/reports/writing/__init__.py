"""Write a paper from the facts: by sentence patterns, or as a fact sheet for a model.

`sentences/` words them and `outlines/` arranges the paper. `sheet/` lists them for a model.
"""

"""Write a paper from the records by sentence patterns, or list its facts for a chat model.

`sentences/` writes the sentences, `outlines/` arranges them, and `sheet/` prepares the request to a
chat model.
"""

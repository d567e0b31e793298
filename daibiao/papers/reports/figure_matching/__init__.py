"""Decide which figure each number of a text names. Callers use `naming.name_figures`.

It reads no counts. `gazetteer/` supplies the town's names, `matching/` matches one claim,
`scope/` decides how much of the figure is meant, and `binding/` takes running text through them.
`tables/` reads cells by their headings, and `narrowing/` confines a figure to the session or the
subset of rows that the words name.
"""

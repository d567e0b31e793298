"""Bind each number of a text to a figure, in reading order. Start at `binder.py`.

Before matching, `examples.py` drops kinds that are only examples (邻里、赡养等纠纷).
`completion.py` reads 完成… after a target, and 43件建议全部答复.

Once `scope/` has judged the matches, `comparisons.py` binds differences and averages.

`original_text.py` binds a text without changing it; `search.py` finds figures for a question.
"""

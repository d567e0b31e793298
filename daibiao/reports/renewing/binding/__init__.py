"""Bind each number of a text to a figure, in reading order. Start at `binder.py`.

Before matching, `examples.py` drops kinds that are only examples (邻里、赡养等纠纷).
`completion.py` reads 完成… after a target, and 43件建议全部答复.

Afterwards a binding may be rejected by `contradictions.py` (a whole smaller than its part),
`qualifiers.py` (不含…, 连同…), `small_words.py` (各小组均, 又), `remarks.py`
(what follows a number) or `follow_up_numbers.py` (办结, 满意 after a part).
`own_activities.py` reads activities without trainings and inspections. `derived_numbers.py`
and `comparisons.py` bind derived numbers.

`original_text.py` binds a text without changing it; `search.py` finds figures for a question.
"""

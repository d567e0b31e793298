"""The numbers of a text, bound in their order: each beside those before it. Start at `bind.py`.

Before a claim is fitted: `examples.py` takes out kinds that narrow nothing (邻里、赡养等纠纷),
`as_asked.py` reads what was done of what was asked for, `all_done.py` 43件建议全部答复.
Afterwards a number is opened again by `contradictions.py` (a whole smaller than its part),
`qualified.py` (不含…, 连同…) and `small_words.py` (各小组均, 又), or worked out by `sums.py`
(两类合计) and `comparisons.py` (last year's, differences, growth, `averages.tsv`).
`remarks.py` hears what follows a number (brackets, 这是…), `of_the_number.py` 这个数字…, and
`own_activities.py` reads activities without trainings and inspections.
`steps.py` gives the later steps (办结, 满意) to the part that was named last.
`as_typed.py` binds a text that is to stay as it is, `wording.py` what somebody asks for.
"""

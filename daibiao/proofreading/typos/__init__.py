"""Wrong characters and wrong words.

Known ones come from lists: usual misspellings (`misspelt.py`), fixed phrases and idioms
(`alike.py`), official names (`slips.py`), words that rewriting programs exchange (`swapped.py`);
what right texts say, too (`words/also_said.tsv`), is a hint only among other exchanged words.

Any other is found by asking which small change would make a stretch far likelier (`likelier.py`).
`odd_places.py` finds where nobody has seen the characters together; `suspects.py`, `fallen_out.py`,
`set_phrases.py` and `other_words.py` list what may have been meant there; `often_right.py` knows
what only looks like a slip; `heard.py` tells where it stands in the text. `bench/slips.py` learns
`weights.py`. A sentence that is called wrong and is right goes into `tests/samples/prose`.

A long text goes through `sieve.py` first, which tries all stretches at once (`laid_out.py`,
`all_suspects.py`). Whoever suspects more in `suspects.py` or `fallen_out.py` adds it there, too.
"""

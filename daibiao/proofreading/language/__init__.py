"""What is usual in Chinese: which words there are, which sound alike, and what follows what.

`neighbours.py` and `stretches.py` weigh a stretch as characters, `word_pairs.py` and `readings.py`
as words; `names.py` tells what may be a name, and so be written in any way. Nothing here judges.
`in_bulk.py` weighs thousands of stretches at once, in both ways.

`bench/lexicon.py`, `bench/neighbours.py` and `bench/word_pairs.py` make the lists from
dictionaries, the model that input methods choose by (`bench/web_words.py`), a newspaper, the laws
and `tests/samples/prose`; `bench/drawn.py` tells which characters look alike in print.
"""

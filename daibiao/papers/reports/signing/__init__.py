"""Sign off reports as frozen editions, and publish them.

`sign_off.py` freezes the text and its statistics, `editions.py` reports blockers and later changes,
and `publishing.py` makes an edition public. `caveats.py` lists what the signer must accept, and
`repetition.py` how much of the paper repeats others (`overlap.py`).
"""

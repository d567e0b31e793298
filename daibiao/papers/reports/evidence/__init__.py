"""Find the evidence for a text in the registers.

`proofs.py` gives the figures per sentence, `effects.py` the claimed effects, and
`outside_text.py` the registers' values for the numbers of an outside text.
"""

"""Find the evidence for a text in the registers.

`proofs.py` gives the figures per sentence, and `effects.py` the claimed effects.
"""

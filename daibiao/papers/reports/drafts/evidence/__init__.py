"""Find the evidence for a text in the registers.

`proofs.py` gives the statistics that back each sentence, and `effects.py` finds claims of
improvement that no register proves.
"""

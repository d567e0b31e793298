"""What backs a text: figures per sentence (`proofs.py`), claimed effects (`effects.py`), and the
registers' values for the numbers of an outside text (`outside_text.py`).
"""

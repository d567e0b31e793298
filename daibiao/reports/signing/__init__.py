"""Signed editions.

`sign_off.py` freezes the text and its figures (`frozen_figures.py`), `editions.py` reports blockers
and later changes, and `publishing.py` makes an edition public.
"""

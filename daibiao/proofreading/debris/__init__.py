"""What does not belong in a finished paper, and what was left empty in it.

From elsewhere: `shop_lines.py`, `barred.py`, `offers.py`, `other_worlds.py`, `odd_lines.py`. Left
by a template: `signs.py`, `in_its_place.py`. A number that is not there: `uncounted.py` (by lists
of words), `led_to.py` (by the words before it), `unnumbered.py` (by how characters follow one
another), `bare_measures.py` (a measure word that stands alone). A measure word that is not there,
or a page number that is: `bare_numbers.py`.
"""

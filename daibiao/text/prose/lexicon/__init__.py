"""Split a sentence into words with roles (`vocabulary.py`, from `words/claims/`).

`times.py` parses time expressions, and `relative_years.py` handles reports that call their own year
去年. `endings.py` expands items with a shared suffix. `filler.py` finds
phrases that restrict no number (采取……的方式, 对收到的建议逐件……).
"""

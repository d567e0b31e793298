"""The names that a town's texts may mention: places, people and groups (`town_names.py`).

They include the values of free-text columns (缺劳力, 律师). `index.py` holds them, and
`county_wording.py` rewrites a county's wording as a town's.
"""

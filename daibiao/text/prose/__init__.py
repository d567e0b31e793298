"""Parse Chinese text into sentences, quantities, dates and claims. Start at `document.py`."""

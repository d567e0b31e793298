"""What is wrong with a text; start at `run.py`."""

from __future__ import annotations

import os

# numpy reads it when it is first imported; with two cores the language model was slower on a busy
# machine, and the other is for the pages
os.environ.setdefault("OPENBLAS_NUM_THREADS", "1")

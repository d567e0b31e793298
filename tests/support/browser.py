"""The browser that the tests open: the kind without a window takes a third of the processor."""

from __future__ import annotations

import shutil

BROWSER = shutil.which("chromium-headless-shell") or "/usr/bin/chromium"

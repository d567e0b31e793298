"""Run commands against a data folder of its own."""

import json
import os
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path
from typing import Any

LONGEST = 900


@dataclass
class Installation:
    """A data folder and a database of its own, used through the command line."""

    data: Path
    url: str = ""
    program: Path | None = None  # the source of another release
    python: str = sys.executable  # with the libraries of that release

    @property
    def environment(self) -> dict[str, str]:
        return {
            **{name: value for name, value in os.environ.items() if "DAIBIAO" not in name},
            "DAIBIAO_DATA": str(self.data),
            "DATABASE_URL": self.url,
        }

    def run(self, *argv: str, ends: int = 0) -> str:
        done = subprocess.run(  # noqa: S603 - our own program
            [self.python, "-m", "daibiao", *argv],
            env=self.environment,
            cwd=self.program,
            capture_output=True,
            text=True,
            timeout=LONGEST,
            check=False,
        )
        assert done.returncode == ends, done.stderr
        assert "Traceback" not in done.stderr
        return done.stdout if ends == 0 else done.stderr

    def figures(self) -> dict[str, Any]:
        return json.loads(self.run("figures", "--town", "qingshan", "--year", "2025", "--json"))

"""`licenses.py PREFIX SITE-PACKAGES`: collect the licences of everything in an installer."""

import json
import re
import shutil
import sys
from collections.abc import Iterator
from importlib.metadata import distributions
from pathlib import Path

LICENSE_FILE = re.compile(r"licen[cs]e|copying|notice|authors", re.IGNORECASE)
COMMON_LICENSES = Path("/usr/share/common-licenses")


def copy_conda_licenses(prefix: Path, target: Path) -> Iterator[str]:
    """Copy the texts of each conda package, and yield its line of the index."""
    for record in sorted(prefix.glob("conda-meta/*.json")):
        package = json.loads(record.read_text(encoding="utf-8"))
        unpacked = Path(package["extracted_package_dir"])
        for texts in unpacked.glob("*/licenses"):
            shutil.copytree(texts, target / package["name"], dirs_exist_ok=True)
        about = json.loads((unpacked / "info/about.json").read_text(encoding="utf-8"))
        yield "\t".join(
            (package["name"], package["version"], about["license"], about.get("home", ""))
        )


def copy_wheel_licenses(site: Path, target: Path) -> Iterator[str]:
    """Copy the texts of each wheel, and yield its line of the index."""
    for wheel in sorted(distributions(path=[str(site)]), key=lambda wheel: wheel.name.lower()):
        for file in wheel.files or ():
            if file.parts[0].endswith(".dist-info") and LICENSE_FILE.search(str(file)):
                copy = target.joinpath(wheel.name, *file.parts[1:])
                copy.parent.mkdir(parents=True, exist_ok=True)
                shutil.copyfile(site / file, copy)
        about = wheel.metadata
        name = about.get("License-Expression") or about.get("License") or "see its folder"
        source = about.get("Home-page") or about.get("Project-URL", "").rpartition(" ")[2]
        yield "\t".join((wheel.name, wheel.version, name.strip().splitlines()[0], source))


def main(prefix: Path, site: Path) -> None:
    target = prefix / "licenses"
    target.mkdir()
    for name in ("GPL-3", "LGPL-3", "Apache-2.0"):  # some packages only refer to these
        shutil.copy(COMMON_LICENSES / name, target)
    lines = [*copy_conda_licenses(prefix, target), *copy_wheel_licenses(site, target)]
    (target / "INDEX.txt").write_text("\n".join(lines) + "\n", encoding="utf-8")


if __name__ == "__main__":
    main(*map(Path, sys.argv[1:]))

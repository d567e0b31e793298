"""The manual is complete, and no link of the documents leads nowhere."""

import re
from pathlib import Path
from urllib.parse import unquote

from daibiao.core.places.parameters import PARAMETERS
from daibiao.environment import INTERNAL, SETTINGS
from daibiao.figures.catalogue import FIGURES
from daibiao.lib.markdown_html import anchor_of
from daibiao.ops.commands import COMMANDS
from daibiao.records.catalogue import REGISTERS
from daibiao.text.proofreading.rules import RULES

PROJECT = Path(__file__).parent.parent
MANUAL = PROJECT / "docs/manual"
PAGES = [
    *(PROJECT / name for name in ("README.md", "README.en.md", "CONTRIBUTING.md", "SECURITY.md")),
    PROJECT / "CHANGELOG.md",
    *sorted((PROJECT / "docs").rglob("*.md")),
]
LINK = re.compile(r"!?\[[^\]]*\]\(([^)\s]+)\)")
FENCED = re.compile(r"^ *```.*?^ *```", re.DOTALL | re.MULTILINE)
OUTSIDE = re.compile(r"[a-z]+:|#")
SETTING_NAME = re.compile(r'"(DAIBIAO_[A-Z_]+|DATABASE_URL)"')


def manual(name: str) -> str:
    return (MANUAL / f"{name}.md").read_text(encoding="utf-8")


def section(page: str, heading: str) -> str:
    """What stands under a heading of the second level."""
    _, separator, rest = manual(page).partition(f"\n## {heading}\n")
    assert separator, f"{page}.md has no heading “{heading}”: run script/generate manual"
    return rest.partition("\n## ")[0]


def test_the_manual_lists_every_register_with_every_column() -> None:
    for register in REGISTERS:
        text = section("registers", f"{register.name}（{register.code}）")
        assert f"`{register.slug}`" in text
        assert [c.heading for c in register.columns if f"| {c.heading} |" not in text] == []


def test_the_manual_lists_every_figure() -> None:
    text = manual("figures")
    assert [f.code for f in FIGURES if f"| `{f.code}` | {f.name} |" not in text] == []


def test_the_manual_lists_every_rule_with_its_reason_and_authority() -> None:
    text = manual("rules")
    missing = [
        rule.code
        for rule in RULES
        if not all(
            part in text for part in (f"### {rule.code} {rule.name}", rule.why, rule.authority)
        )
    ]
    assert missing == []


def test_the_manual_lists_every_command() -> None:
    text = manual("settings")
    assert [c.name for c in COMMANDS if f"### daibiao {c.name}\n" not in text] == []


def test_the_manual_lists_every_setting() -> None:
    text = section("settings", "环境变量")
    assert [setting.name for setting in SETTINGS if f"| `{setting.name}` |" not in text] == []


def test_the_manual_lists_every_local_number_with_its_source() -> None:
    text = manual("parameters")
    missing = [p.code for p in PARAMETERS if f"| `{p.code}` |" not in text or p.source not in text]
    assert missing == []


def test_no_setting_is_read_that_is_not_declared() -> None:
    sources = [p for p in (PROJECT / "daibiao").rglob("*.py") if "tests" not in p.parts]
    read = {name for p in sources for name in SETTING_NAME.findall(p.read_text(encoding="utf-8"))}
    assert read <= {setting.name for setting in SETTINGS} | INTERNAL


def targets(page: Path) -> list[str]:
    """Where the page's relative links lead."""
    text = FENCED.sub("", page.read_text(encoding="utf-8"))
    links = [target for target in LINK.findall(text) if not OUTSIDE.match(target)]
    return [unquote(target.partition("#")[0]) for target in links]


def test_every_docs_link_resolves() -> None:
    links = [(page, target) for page in PAGES for target in targets(page)]
    assert len(links) > 40
    broken = [(page.name, target) for page, target in links if not (page.parent / target).exists()]
    assert broken == []


def anchors_of(page: Path) -> set[str]:
    """Return the anchors that a code host gives the page's headings."""
    headings = re.findall(r"(?m)^#+ (.*)$", FENCED.sub("", page.read_text(encoding="utf-8")))
    return set(map(anchor_of, headings))


def test_every_anchor_of_a_link_is_a_heading() -> None:
    checked, broken = 0, []
    for page in (*PAGES, *PROJECT.glob("daibiao/**/README.md")):
        for link in LINK.findall(FENCED.sub("", page.read_text(encoding="utf-8"))):
            path, _, anchor = unquote(link).partition("#")
            target = page.parent / path if path else page
            if anchor and ":" not in path and target.suffix == ".md":
                checked += 1
                if anchor not in anchors_of(target):
                    broken.append((page.name, link))
    assert checked > 20
    assert broken == []


PACKAGES = sorted(path.parent for path in (PROJECT / "daibiao").glob("**/README.md"))
TERM = re.compile(r"^\|.*\| ([^|]+) \|$", re.MULTILINE)
DEFINED = re.compile(r"^ *(?:class |def )?(\w+)(?=[(:]| =|: )", re.MULTILINE)


def test_every_name_of_the_glossary_stands_in_the_code() -> None:
    page = (PROJECT / "docs/glossary.md").read_text(encoding="utf-8")
    names = [name for cell in TERM.findall(page) for name in re.findall(r"`([^`]+)`", cell)]
    outside = {"tests", "migrations"}
    sources = [p for p in (PROJECT / "daibiao").rglob("*.py") if outside.isdisjoint(p.parts)]
    defined = {name for path in sources for name in DEFINED.findall(path.read_text("utf-8"))}
    defined |= {package.name for package in PACKAGES}
    assert len(names) > 100
    assert [name for name in names if not defined.issuperset(name.split("."))] == []


def test_every_source_file_named_in_the_docs_exists() -> None:
    folders = ("daibiao", "tests", "tools", "bench", "script")
    files = [*PROJECT.glob("*.py"), *(p for f in folders for p in (PROJECT / f).rglob("*.py"))]
    paths = "".join(f"{path.as_posix()} " for path in files)
    missing = [
        (str(page.relative_to(PROJECT)), name)
        for page in [*PAGES, *(package / "README.md" for package in PACKAGES)]
        for name in re.findall(r"`([a-z_/]+[.]py)`", page.read_text("utf-8"))
        if f"/{name} " not in paths
    ]
    assert missing == []

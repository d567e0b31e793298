"""Write documents as PDF and check fonts. The only module that imports the PDF engine."""

from __future__ import annotations

import json
import shutil
import sys
from functools import lru_cache
from pathlib import Path
from threading import Lock

import typst

from daibiao.documents import printed_register
from daibiao.documents.paper import Paper
from daibiao.documents.pdf_data import Json, build_paper_data, wanted_fonts
from daibiao.documents.printed_register import PrintedRegister
from daibiao.documents.text_filter import filter_texts
from daibiao.lib.refusal import Refused

PACKAGE_ROOT = Path(__file__).parent.parent
# Fonts that a package brings without telling the system: Debian's texlive-lang-chinese has a 仿宋;
# or those in the folder `fonts` of the program, of its environment, or beside the environment
FONT_FOLDERS = (
    Path("/usr/share/texlive/texmf-dist/fonts/opentype/public/fandol"),
    Path("/usr/share/texmf/fonts/opentype/public/fandol"),
    Path("/usr/share/daibiao/fonts"),
    *(folder / "fonts" for folder in (PACKAGE_ROOT, Path(sys.prefix), Path(sys.prefix).parent)),
)
TEMPLATES = Path(__file__).parent / "templates"

UNDRAWABLE = "\U0010fffd"  # no font draws it: what looks like it is missing too


class NoChineseFont(Refused):
    """No Chinese font is installed; Chinese would come out as empty boxes."""

    def __init__(self) -> None:
        super().__init__(
            "本机没有可用的中文字体，生成的PDF会全是方框，所以没有生成。"
            "请安装方正小标宋、仿宋_GB2312、楷体_GB2312、黑体；"
            "服务器可安装 fonts-noto-cjk 和 fonts-lxgw-wenkai 两个字体包。也可以先导出Word文件。"
        )


def write(paper: Paper, fonts: typst.Fonts | None = None) -> bytes:
    fonts = fonts or system_fonts()
    data = {**build_paper_data(paper), "fonts": available_families(fonts)}
    return typeset(
        "certificate.typ" if paper.is_certificate else "paper.typ", {"paper": data}, fonts
    )


def write_register(register: PrintedRegister, fonts: typst.Fonts | None = None) -> bytes:
    """Write a register as a ruled table on landscape A4."""
    fonts = fonts or system_fonts()
    data = {**printed_register.build_register_data(register), "fonts": available_families(fonts)}
    return typeset("book.typ", {"book": data}, fonts)


def typeset(template: str, inputs: dict[str, Json], fonts: typst.Fonts | None = None) -> bytes:
    """The template filled with data that is handed over as JSON, never pasted into markup."""
    return _require_bytes(
        _compiler(template, fonts).compile(format="pdf", sys_inputs=_json_inputs(inputs))
    )


def typeset_in(folder: Path, template: str, inputs: dict[str, Json]) -> bytes:
    """Like `typeset`, for a long document that reads its pictures from `folder`."""
    for file in TEMPLATES.glob("*.typ"):
        shutil.copyfile(file, folder / file.name)
    compiler = typst.Compiler(folder / template, root=folder, font_paths=system_fonts())
    # Tags for screen readers cost more memory than the pages, and this is for the printer.
    output = compiler.compile(format="pdf", sys_inputs=_json_inputs(inputs), pdf_tags=False)
    return _require_bytes(output)


def query(template: str, inputs: dict[str, Json], label: str) -> Json:
    """Lay the template out, and return the value of its metadata with that label."""
    compiler = typst.Compiler(
        TEMPLATES / template,
        root=TEMPLATES,
        font_paths=system_fonts(),
        sys_inputs=_json_inputs(inputs),
    )
    return json.loads(compiler.query(label, field="value", one=True))


def render_first_page(template: str, inputs: dict[str, Json], ppi: float) -> bytes:
    """The first page as a PNG."""
    return render_pages(template, inputs, ppi)[0]


def render_pages(template: str, inputs: dict[str, Json], ppi: float) -> list[bytes]:
    """Every page as a PNG."""
    output = _compiler(template).compile(format="png", ppi=ppi, sys_inputs=_json_inputs(inputs))
    return [_require_bytes(page) for page in (output if isinstance(output, list) else [output])]


def _compiler(template: str, fonts: typst.Fonts | None = None) -> typst.Compiler:
    return typst.Compiler(TEMPLATES / template, root=TEMPLATES, font_paths=fonts or system_fonts())


def _json_inputs(inputs: dict[str, Json]) -> dict[str, str]:
    shown = filter_texts(inputs)
    return {name: json.dumps(value, ensure_ascii=False) for name, value in shown.items()}


def _require_bytes(output: bytes | list[bytes] | None) -> bytes:
    if not isinstance(output, bytes):
        raise TypeError(f"the PDF engine returned {type(output).__name__}")
    return output


def system_fonts() -> typst.Fonts:
    """Return the installed fonts, waiting if another thread is scanning for them."""
    with _FONT_SCAN_LOCK:
        return scan_fonts()


_FONT_SCAN_LOCK = Lock()


@lru_cache(maxsize=1)
def scan_fonts() -> typst.Fonts:
    """Takes 0.1 to 0.2 s, so it is done once."""
    return typst.Fonts(font_paths=[folder for folder in FONT_FOLDERS if folder.is_dir()])


def available_families(fonts: typst.Fonts) -> dict[str, list[Json]]:
    """For each use the families that are really there, best first; digits may have their own."""
    installed = set(fonts.families())
    by_use = {
        use: [f for f in families if f in installed] for use, families in wanted_fonts().items()
    }
    if not all(by_use.values()):
        raise NoChineseFont
    return {use: [*_digits_of(families, installed), *families] for use, families in by_use.items()}


def _digits_of(families: list[str], installed: set[str]) -> list[Json]:
    """The digits of FandolFang have no serifs, those of its sister have."""
    is_needed = families[0].startswith("FandolFang") and "FandolSong" in installed
    return [{"name": "FandolSong", "covers": "latin-in-cjk"}] if is_needed else []


# Font coverage: a character that no installed font has would print as an empty box.


def missing_glyphs(words: str) -> list[str]:
    """The characters of the words that cannot be printed, each once. Raises NoChineseFont."""
    characters = [character for character in dict.fromkeys(words) if not character.isspace()]
    fonts = available_families(system_fonts())["song"]
    images = render_pages(
        "glyphs.typ", {"glyphs": {"signs": [*characters, UNDRAWABLE], "fonts": fonts}}, ppi=72
    )
    return [
        character
        for character, image in zip(characters, images, strict=False)
        if image == images[-1]
    ]

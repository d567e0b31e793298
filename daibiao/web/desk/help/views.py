"""Serve the user guide (docs/manual/guide) and its pictures inside the product."""

from pathlib import Path
from struct import unpack

from django.conf import settings
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.templatetags.static import static
from django.urls import reverse
from django.utils.safestring import mark_safe
from django.views.decorators.http import require_safe

from daibiao.lib.markdown_html import lead_of, render_html, title_of
from daibiao.web.desk.access import get_desk

TASKS = {
    "开始使用": ("first-day", "import", "accounts", "backups", "outside", "settings"),
    "日常登记": ("desk", "entries", "files", "homes", "households", "phone", "dossier", "plans"),
    "办理意见建议": ("words", "suggestions", "disputes", "due", "messages"),
    "开会、监督和选举": ("meeting", "roll", "supervision", "elections"),
    "写报告": ("from-a-file", "from-records", "model", "signing"),
    "统计和上报": ("figures", "county-forms", "binder", "above", "county"),
    "遇到问题": ("questions",),
}
PAGES = tuple(page for pages in TASKS.values() for page in pages)
INSTALLED = Path(__file__).parent / "guide"  # where the wheel puts the pages
PICTURES = Path(__file__).parents[2] / "static" / "guide"


@require_safe
def show_help_page(request: HttpRequest, page: str = "") -> HttpResponse:
    desk = get_desk(request)
    if page and page not in PAGES:
        raise Http404
    text = guide_text(page) if page else ""
    context = {
        "desk": desk,
        "tasks": {
            task: [
                (name, title_of(one), lead_of(one)) for name in names if (one := guide_text(name))
            ]
            for task, names in TASKS.items()
        },
        "page": page,
        "title": title_of(text),
        # render_html escapes any HTML in the text
        "body": mark_safe(render_html(text, _resolve_link, _png_size)) if page else "",  # noqa: S308
    }
    return render(request, "desk/help/page.html", context)


def guide_text(page: str) -> str:
    folder = INSTALLED if INSTALLED.is_dir() else settings.BASE_DIR / "docs" / "manual" / "guide"
    file: Path = folder / f"{page}.md"
    return file.read_text(encoding="utf-8") if file.is_file() else ""


def _resolve_link(target: str) -> str:
    """Map pictures to static files, and manual pages to help pages."""
    name = Path(target).name
    if name.endswith(".png"):
        return static(f"guide/{name}")
    file, mark, anchor = name.partition("#")
    stem = Path(file).stem
    return reverse("help-page", args=[stem]) + mark + anchor if stem in PAGES else target


def _png_size(target: str) -> tuple[int, int]:
    with (PICTURES / Path(target).name).open("rb") as file:
        width, height = unpack(">II", file.read(24)[16:])
    return width, height

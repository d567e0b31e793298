"""Word and Excel files that hold a marked word in each part where one can hide."""

from io import BytesIO
from zipfile import ZipFile

import xlsxwriter

from tests.support import word_templates
from tests.support.word_templates import parts_of, run

NAME, PHONE, ID_NUMBER = "窦金凤", "13912345678", "110101199003074514"
# What no page of the workbook shows, and nothing in it depends on.
UNSHOWN = ("批注暗语", "批注作者", "文件作者", "低保户名单", "暗表暗语", "暗行暗语", "暗列暗语")
UNSHOWN += ("缓存暗语", "外链暗语", "外链路径")
_MAIN = "http://schemas.openxmlformats.org/spreadsheetml/2006/main"
_RELATIONS = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"


def a_marked_workbook(shown: str = "", tab: str = "统计表") -> bytes:
    """Return a form with `shown` in a cell, its footer and a text box, and all of `UNSHOWN`.

    Its list of choices lies on a hidden sheet, and a sum reads a hidden cell.
    """
    file = BytesIO()
    with xlsxwriter.Workbook(file, {"in_memory": True}) as book:
        book.set_properties({"author": "文件作者"})
        unused, sheet, choices = (book.add_worksheet(one) for one in ("低保户名单", tab, "选项"))
        sheet.activate()
        box = book.add_format({"border": 1})
        sheet.write("A1", "2025年群众意见统计表")
        sheet.write_row("A2", ["项目", "数量"], box)
        sheet.write_row("A3", ["收到群众意见", ""], box)
        sheet.write("A4", f"说明：{shown}")
        sheet.write_row("A6", ["暗行暗语", 7])
        sheet.set_row(5, options={"hidden": True})
        sheet.write("F1", "暗列暗语")
        sheet.set_column("F:F", options={"hidden": True})
        sheet.write_formula("A7", "=B6*2", None, 14)
        sheet.write_formula("A8", "=[1]Sheet1!A2", None, 5)
        sheet.write_comment("A2", "批注暗语", {"author": "批注作者"})
        sheet.data_validation("C9", {"validate": "list", "source": "=是否"})
        sheet.set_footer(f"&L说明：{shown}")
        sheet.insert_textbox("H2", shown)
        sheet.print_area("A1:B8")
        book.define_name("是否", "=选项!$A$1:$A$2")
        unused.write("A1", "暗表暗语")
        choices.write_column("A1", ["选项甲", "选项乙", "暗表暗语"])
        unused.hide()
        choices.hide()
    return _with_caches(file.getvalue())


def _with_caches(package: bytes) -> bytes:
    """Add a pivot cache and a link to another file, which the library cannot write."""
    parts = {name: content.decode() for name, content in parts_of(package).items()}
    links = {
        "pivotCacheDefinition": "pivotCache/pivotCacheDefinition1.xml",
        "externalLink": "externalLinks/externalLink1.xml",
    }
    listed = "".join(
        f'<Relationship Id="{kind}" Type="{_RELATIONS}/{kind}" Target="{target}"/>'
        for kind, target in links.items()
    )
    for name, before, added in (
        ("xl/_rels/workbook.xml.rels", "</Relationships>", listed),
        (
            "xl/workbook.xml",
            "<definedNames>",
            '<externalReferences><externalReference r:id="externalLink"/></externalReferences>',
        ),
        (
            "xl/workbook.xml",
            "</workbook>",
            '<pivotCaches><pivotCache cacheId="1" r:id="pivotCacheDefinition"/></pivotCaches>',
        ),
    ):
        parts[name] = parts[name].replace(before, added + before)
    parts[f"xl/{links['pivotCacheDefinition']}"] = (
        f'<pivotCacheDefinition xmlns="{_MAIN}"><cacheFields><cacheField name="户主">'
        '<sharedItems><s v="缓存暗语"/></sharedItems></cacheField></cacheFields>'
        "</pivotCacheDefinition>"
    )
    parts[f"xl/{links['externalLink']}"] = (
        f'<externalLink xmlns="{_MAIN}"><externalBook><sheetDataSet><sheetData sheetId="0">'
        '<row r="1"><cell r="A1" t="str"><v>外链暗语</v></cell></row>'
        "</sheetData></sheetDataSet></externalBook></externalLink>"
    )
    parts["xl/externalLinks/_rels/externalLink1.xml.rels"] = (
        '<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships">'
        f'<Relationship Id="path" Type="{_RELATIONS}/externalLinkPath" Target="外链路径.xlsx"'
        ' TargetMode="External"/></Relationships>'
    )
    file = BytesIO()
    with ZipFile(file, "w") as archive:
        for name, content in parts.items():
            archive.writestr(name, content)
    return file.getvalue()


def a_marked_document(footer: str) -> bytes:
    """Return a Word template with these words in its footer, split over two runs."""
    body = "".join(
        f"<w:p>{run(line)}</w:p>" for line in ("2025年工作小结", "全年收到群众意见XX条。")
    )
    return word_templates.package(body, footer=f"<w:p>{run(footer[:5])}{run(footer[5:])}</w:p>")

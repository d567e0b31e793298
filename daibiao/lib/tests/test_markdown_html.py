from daibiao.lib.markdown_html import lead_of, render_html, title_of


def shown(text: str) -> str:
    return render_html(text, lambda target: f"/x/{target}", lambda _: (1200, 760))


def test_a_page_of_the_manual() -> None:
    text = "# 工作台\n\n打开**第一页**，看`今天`。\n\n1. 先看\n2. 再办\n\n- 甲\n- 乙"
    html = shown(text)
    assert title_of(text) == "工作台"
    assert "<h1>工作台</h1>" in html
    assert "<strong>第一页</strong>" in html
    assert "<ol>" in html
    assert "<li>再办</li>" in html
    assert "<li>乙</li>" in html


def test_pictures_and_links_are_found_by_the_caller() -> None:
    html = shown("![首页](home.png)\n\n[下一页](import.md)")
    assert '<img src="/x/home.png" alt="首页" width="1200" height="760" loading="lazy">' in html
    assert '<a href="/x/import.md">下一页</a>' in html


def test_a_section_has_the_anchor_that_links_give_it() -> None:
    assert '<h2 id="填回-word表格">填回 Word、表格</h2>' in shown("## 填回 Word、表格")


def test_a_table() -> None:
    html = shown("| 词 | 意思 |\n| --- | --- |\n| 件 | 建议 |")
    assert '<th scope="col">词</th>' in html
    assert "<td>建议</td>" in html


def test_raw_html_is_escaped() -> None:
    assert "<script>" not in shown('<script>alert(1)</script> [x](y"onclick="z)')
    assert 'onclick="z' not in shown('[x](y"onclick="z)')


def test_commands_stand_as_they_are_typed() -> None:
    assert "<pre" in shown("    daibiao init\n    daibiao serve")


def test_an_empty_page_has_no_title() -> None:
    assert title_of("") == ""


def test_first_sentence_is_the_page_summary() -> None:
    assert lead_of("# 导入\n\n平时的台账，不用重抄。再说一句。\n") == "平时的台账，不用重抄"
    assert lead_of("# 常见问题\n\n## 对不上\n\n点开看。\n") == ""

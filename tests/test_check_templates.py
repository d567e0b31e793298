"""The template layout check reports each breach with its line."""

from pathlib import Path

import pytest

from tools.check_templates import MAX_FOLDED_LINES, find_problems, find_single_includes, main

COMMENT = "{# Page: a list of deputies. #}\n"
TIDY = """<ul class="lines">
  {% for deputy in deputies %}
    <li{% if deputy.is_new %} class="new"{% endif %}>
      <a href="{{ deputy.url }}"
          title="{{ deputy.village }}">{{ deputy }}</a>{% if deputy.post %}，主席{% endif %}
    </li>
  {% empty %}
    <li>{{ "全镇"|worded }}没有{% include "a.html" with words="主席团"|worded %}</li>
  {% endfor %}
</ul>
"""


def test_a_tidy_template_passes() -> None:
    assert list(find_problems(COMMENT + TIDY)) == []


@pytest.mark.parametrize(
    ("source", "line", "message"),
    [
        (TIDY, 1, "comment"),
        (COMMENT + "字" * 161, 2, "161 characters"),
        (COMMENT + "<div><p>字</p></div>", 2, "a line of its own"),
        (COMMENT + "{% if x %}<p>字</p>{% endif %}", 2, "a line of its own"),
        (COMMENT + "<div>\n<p>字</p>\n</div>", 3, "two spaces deeper"),
        (COMMENT + "{% if x %}\n    字\n{% endif %}", 3, "two spaces deeper"),
        (COMMENT + "{% partialdef card %}\n字\n{% endpartialdef %}", 3, "two spaces deeper"),
        (COMMENT + " <p>字</p>", 2, "multiples of two"),
        (COMMENT + "\t字", 2, "multiples of two"),
        (COMMENT + '{{ visit.day|date:"n月j日" }}', 2, "|day instead"),
        (COMMENT + "<textarea>\n  {{ words }}</textarea>", 2, "text of a <textarea>"),
        (COMMENT + "<p>报主席团</p>", 2, '{{ "主席团"|worded }}'),
        (COMMENT + '{% part "card" title="全镇合计" %}', 2, '"全镇合计"|worded'),
    ],
)
def test_a_breach_is_reported(source: str, line: int, message: str) -> None:
    [(found_line, found_message)] = find_problems(source)
    assert found_line == line
    assert message in found_message


INCLUDE = '{% include "card.html" %}\n'


@pytest.mark.parametrize(
    ("includers", "module", "is_reported"),
    [
        ({"page.html": INCLUDE}, "", True),
        ({"page.html": '{% once "card.html" row=row %}'}, "", True),
        ({"page.html": INCLUDE, "card.html": '{% include "card.html#line" with a=1 %}'}, "", True),
        ({"page.html": INCLUDE * 2}, "", False),
        ({"page.html": INCLUDE, "list.html": INCLUDE}, "", False),
        ({"page.html": INCLUDE}, 'render(request, "card.html")', False),
        ({"page.html": INCLUDE}, 'render(request, "card.html#line")', False),
        ({"page.html": INCLUDE + "\n" * MAX_FOLDED_LINES}, "", False),
        ({"page.html": '{% extends "card.html" %}'}, "", False),
        ({}, "", False),
    ],
)
def test_a_template_that_is_only_included_once_is_reported(
    includers: dict[str, str], module: str, *, is_reported: bool
) -> None:
    found = find_single_includes({"card.html": COMMENT, **includers}, [module])
    assert [name for name, _ in found] == (["card.html"] if is_reported else [])


def test_the_command_names_the_file_and_fails(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    page = tmp_path / "page.html"
    page.write_text(COMMENT + TIDY, encoding="utf-8")
    assert main([str(page)]) == 0
    page.write_text(TIDY, encoding="utf-8")
    assert main([str(page)]) == 1
    assert capsys.readouterr().out.startswith(f"{page}:1: ")

"""The template layout check reports each breach with its line."""

from pathlib import Path

import pytest

from tools.check_templates import find_problems, main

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


def test_the_command_names_the_file_and_fails(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    page = tmp_path / "page.html"
    page.write_text(COMMENT + TIDY, encoding="utf-8")
    assert main([str(page)]) == 0
    page.write_text(TIDY, encoding="utf-8")
    assert main([str(page)]) == 1
    assert capsys.readouterr().out.startswith(f"{page}:1: ")

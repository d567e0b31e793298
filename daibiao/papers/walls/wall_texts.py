"""Build a home's duty rota, rules and duties as one Word document with a page for each."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date

from daibiao.core.places.models import Home
from daibiao.papers.walls.reception_notice import build_rota_table
from daibiao.records.homes.queries import coming_days, rules_of_home
from daibiao.records.homes.rule_templates import unused_templates
from daibiao.text.documents.paper import Paper, body, line

TEMPLATE_MARK = "（范本，请按本地情况修改）"


def build_wall_texts(home: Home, today: date) -> Paper:
    """Return the coming rota, the rules in force, and the templates that the town has not used."""
    rules = rules_of_home(home, today)
    sheets = [
        *_rota_sheets(home, today),
        *(_sheet(r.name, (r.text or r.gist).splitlines()) for r in rules if r.text or r.gist),
        *(_sheet(t.name, t.articles, TEMPLATE_MARK) for t in unused_templates(rules)),
    ]
    first, *others = sheets or [_sheet(home.name, [str(rule) for rule in rules])]
    return replace(first, annexes=tuple(others))


def _rota_sheets(home: Home, today: date) -> list[Paper]:
    days = coming_days(home, today)
    if not days:
        return []
    place = [body(f"地点：{home.address}。")] if home.address else []
    return [Paper(title=line(f"{home}\n代表值班表"), blocks=(build_rota_table(days), *place))]


def _sheet(title: str, lines: Sequence[str], subtitle: str = "") -> Paper:
    return Paper(
        title=line(title),
        subtitles=(line(subtitle),) if subtitle else (),
        blocks=tuple(body(text.strip()) for text in lines if text.strip()),
    )

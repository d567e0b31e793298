"""`daibiao paste PATH...`: the event in each notice, sign-up list, chat or news item."""

import argparse
from dataclasses import replace
from pathlib import Path
from textwrap import indent
from typing import Any

from django.core.exceptions import ValidationError
from django.utils import timezone

from daibiao.core.places.models import Township
from daibiao.core.registers.author import Author
from daibiao.lib.periods import Period
from daibiao.lib.refusal import Refused
from daibiao.news.actions import ConfirmedEvent, likely_home, record_event
from daibiao.news.days import Filing
from daibiao.news.own_news import OwnNews, as_result, as_topic, may_be_bound
from daibiao.news.proposal import MAX_CHARACTERS, Proposal, propose
from daibiao.office.entries.actions import InvalidForm
from daibiao.office.entries.lookups import TownLookups
from daibiao.office.importing.write.import_run import walk
from daibiao.ops.error_messages import describe_error
from daibiao.ops.output import print_json, print_line
from daibiao.ops.parser import parse_day
from daibiao.ops.town_arguments import find_town
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.records.activities.event_types import EVENT_TYPES
from daibiao.records.activities.models.trainings import TrainingCategory
from daibiao.records.catalogue import BY_SLUG
from daibiao.text.documents.reader import parse_document

NONE_READ = 2


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument(
        "paths",
        nargs="+",
        type=Path,
        metavar="PATH",
        help="通知、接龙、聊天记录或信息稿，可以是几个文件或文件夹",
    )
    parser.add_argument("--town", required=True, metavar="CODE", help="乡镇代码")
    parser.add_argument("--as-of", type=parse_day, metavar="DATE", help="粘贴的日期，默认今天")
    parser.add_argument(
        "--type",
        choices=EVENT_TYPES,
        metavar="TYPE",
        help="种类，不给就按标题、文件名或正文判断："
        + "、".join(f"{key}（{kind.name}）" for key, kind in EVENT_TYPES.items()),
    )
    parser.add_argument("--topic", metavar="WORDS", help="写进报告的主题，如：河道治理")
    parser.add_argument("--result", metavar="WORDS", help="写进报告的结果，一句话")
    parser.add_argument("--commit", action="store_true", help="没有疑问的，写入台账")
    parser.add_argument(
        "--own",
        action="store_true",
        help="是本单位的信息稿，已经通读：计入简报信息，原文可以装订和用于起草；"
        "可能写到群众个人的只计入",
    )
    parser.add_argument(
        "--json", action="store_true", help="输出一个 JSON 文档；不止一个文件的，各在 files 里"
    )


def run(args: argparse.Namespace) -> int:
    town = find_town(args.town)
    if len(args.paths) > 1 or args.paths[0].is_dir():
        return _paste_each(town, args)
    document = _paste(args.paths[0], town, args)
    if args.json:
        print_json(document)
    else:
        print_line(_as_text(document))
    return int(_needs_a_look(document))


def _paste_each(town: Township, args: argparse.Namespace) -> int:
    """Go on after a file that is refused. Return 1 if any needs a look, and 2 if none was read."""
    if args.topic or args.result:
        raise Refused("--topic 和 --result 说的是一次活动，请只给一个文件。")
    files = [file for _, file in walk(args.paths)]
    if not files:
        raise Refused("文件夹里没有文件，请核对路径。")
    documents: list[dict[str, Any]] = []
    for file in files:
        try:
            document = _paste(file, town, args)
        except (Refused, OSError, ValidationError) as error:
            document = {"error": describe_error(error)}
        documents.append({"file": str(file)} | document)
        if not args.json:
            print_line(f"{file}\n{indent(document.get('error') or _as_text(document), '    ')}")
    waiting = [one["file"] for one in documents if "error" in one or _needs_a_look(one)]
    if args.json:
        print_json({"files": documents})
    else:
        recorded = sum(bool(one.get("row")) for one in documents)
        to_see = f"请看一看：{'、'.join(waiting)}" if waiting else ""
        print_line(f"共{len(files)}个文件，写入{recorded}个。{to_see}")
    if all("error" in one for one in documents):
        return NONE_READ
    return int(bool(waiting))


def _needs_a_look(document: dict[str, Any]) -> bool:
    return bool(document["questions"] or document["withheld"])


def _paste(file: Path, town: Township, args: argparse.Namespace) -> dict[str, Any]:
    """Read one file, record it if that is asked and nothing is in doubt, and describe it."""
    today = args.as_of or timezone.localdate()
    known = TownLookups(town, today.year)
    text = parse_document(file).text.strip()
    if len(text) > MAX_CHARACTERS:
        raise Refused("文字超过1万字。一次只读一件事，请只留下这次活动的内容。")
    proposal = propose(text, known, today, Filing(name=file.name))
    prose_type = "" if args.type else proposal.description.prose_type
    if key := args.type or prose_type:
        proposal = replace(proposal, description=proposal.description.of_type(key))
    if args.own and not proposal.is_news:
        raise Refused("这不像是信息稿，--own 只用于信息稿。请去掉它。")
    own = _own_news(text, known) if args.own else OwnNews()
    own = replace(own, topic=as_topic(args.topic or ""), result=as_result(args.result or ""))
    document = _as_json(proposal, known) | {"row": None, "withheld": args.own and not own.is_bound}
    document["type_from_prose"] = prose_type or None
    if args.commit and not proposal.questions:
        event = ConfirmedEvent(
            description=proposal.description,
            day=proposal.found.day,
            home=likely_home(proposal.description.place, known),
            category=proposal.category,
            same=proposal.same,
            attendees=proposal.attendees.meant,
            is_roll=proposal.is_roll,
            reporters=(),
            news=text if proposal.is_news else "",
            own_news=own,
            organiser=proposal.organiser,
            notice=proposal.notice,
            notice_day=proposal.found.day,
            has_listed_roll=proposal.has_listed_roll,
        )
        try:
            document["row"] = record_event(event, known, today, Author.operator()).row.pk
        except InvalidForm as error:
            raise Refused("".join(wrong.message for wrong in error.typed.wrong.values())) from error
    return document


def _own_news(text: str, known: TownLookups) -> OwnNews:
    """Return the ticks that the page proposes for an uploaded item."""
    facts = ReportFacts(ReportScope(known.township, Period.year(known.year)))
    return OwnNews(is_counted=True, is_bound=may_be_bound(text, facts))


def _as_json(proposal: Proposal, known: TownLookups) -> dict[str, Any]:
    day, described = proposal.found.day, proposal.description
    return {
        "register": proposal.type.register if proposal.type else None,
        "date": day.isoformat() if day else None,
        "place": described.place or None,
        "title": described.subject or None,
        "category": proposal.category or None,
        "planned": proposal.is_planned,
        "present": [known.called(match.person) for match in proposal.present],
        "absent": [
            known.called(match.person) for match in (*proposal.excused, *proposal.likely_excused)
        ],
        "questions": proposal.questions,
        "joins": proposal.same.row if proposal.same else None,
    }


def _as_text(document: dict[str, Any]) -> str:
    facts = {
        "台账": BY_SLUG[document["register"]].name if document["register"] else "",
        "日期": (document["date"] or "") + "（还没到）" * document["planned"],
        "地点": document["place"],
        "标题": document["title"],
        "到场": "、".join(document["present"]),
        "请假": "、".join(document["absent"]),
    }
    if document["category"]:
        facts["培训类别"] = TrainingCategory(document["category"]).label
    lines = [f"{label}：{value or '（空）'}" for label, value in facts.items()]
    if key := document["type_from_prose"]:
        lines.append(f"种类“{EVENT_TYPES[key].name}”是按正文判断的，请核对；可以用 --type 指定。")
    lines += [f"请核对：{question}" for question in document["questions"]]
    if document["withheld"]:
        lines.append(
            "请核对：文中可能写到群众个人，原文不装订。看过以后可以在这条记录的页面上勾选。"
        )
    if document["row"]:
        lines.append("已并入登记过的那一条。" if document["joins"] else "已登记。")
    elif document["questions"]:
        lines.append("没有写入。请在页面“记一次活动”里粘贴并核对。")
    else:
        lines.append("没有写入；写入请加 --commit。")
    return "\n".join(lines)

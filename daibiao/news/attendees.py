"""Find who came and who was excused, in a sign-up list, a chat or a report of the event."""

import re
from collections.abc import Iterator

from daibiao.lib.names import Name, is_known_reason, read_names
from daibiao.lib.sign_up_chain import ChainEntry, parse_entry, read_chain
from daibiao.news.source import Source
from daibiao.office.entries.lookups import TownLookups
from daibiao.office.entries.sign_up_chains import (
    ChainMatch,
    ChainQuestion,
    MatchedChain,
    ask_whether,
    match_chat,
    match_entries,
)
from daibiao.records.events.models import Presence

_RESIDENT = re.compile(
    r"(?:村民|居民|群众|户主?|老人|联系人|负责人|通讯员|记者|慰问了?|看望了?)[：:]?$"
)
_QUOTED = re.compile(r"(?:传达|转达|宣读|引用|学习)了?\D{0,8}$")
_POST_AND_WORDS = re.compile(r"\D{0,10}的?(?:发言|讲话|批示|来信|文章)")
_NOT_THERE = re.compile(r"(?:代表|等人?)*(?:的|家|[^，。]{0,12}(?:提出|领衔|反映)的)")
_AFTER_A_NAME = re.compile(r"\W|$|代表|同志|主[持席任]|带[队领]|请假|[和与及等在向到因就]|[两二三]")
_AROUND_NAMES = re.compile(r"代表|同志|[和与及]|[^\w？?]")
_ABSENT = re.compile(r"缺席|未能?(?:参加|到|出席)|没有?[来到去]")
_KEPT_AWAY = re.compile(r"(?:代表|同志)?(?:因[病事故公]|[生患]病|住院|在外|出差|委托)")


def find_attendees(source: Source, known: TownLookups) -> MatchedChain:
    """Return the deputies whom the text clearly names, and questions about the rest.

    A notice names those who are invited or in charge, so only the replies to it count.
    """
    if source.chain:
        return match_entries(read_chain(source.chain), known)
    if source.chat:
        return match_chat(source.chat, known)
    readings = [] if source.is_notice else list(_from_prose(source.sentences, known))
    # The list of who came has its own question about a name that two deputies share.
    on_list = {name.text for name in _listed_names(source)}
    readings = [one for one in readings if isinstance(one, ChainMatch) or one.line not in on_list]
    listed = match_entries(_listed_entries(source), known)
    readings += [*listed.meant, *listed.asked]
    matches = {one.person.pk: one for one in readings if isinstance(one, ChainMatch)}
    questions = dict.fromkeys(one for one in readings if isinstance(one, ChainQuestion))
    return MatchedChain(tuple(matches.values()), tuple(questions))


def _listed_names(source: Source) -> list[Name]:
    lists = (source.present, source.excused)
    return [name for names in lists for name in read_names(names.partition("等")[0])]


def _listed_entries(source: Source) -> list[ChainEntry]:
    """Read each name after 参加： or 请假： as a line of a sign-up list."""
    lines = [
        f"{name.text} {word} {name.note}"
        for names, word in ((source.present, ""), (source.excused, "请假"))
        for name in read_names(names.partition("等")[0])
    ]
    return [entry for line in lines if (entry := parse_entry(line))]


def _from_prose(
    sentences: tuple[str, ...], known: TownLookups
) -> Iterator[ChainMatch | ChainQuestion]:
    names = sorted({person.name for person in known.persons}, key=len, reverse=True)
    pattern = re.compile("|".join(map(re.escape, names)) or "(?!)")
    for clause in (clause for sentence in sentences for clause in re.split("[，；]", sentence)):
        for match in filter(_is_attendee, pattern.finditer(clause)):
            presence = Presence.LEAVE if "请假" in clause[match.end() :] else Presence.PRESENT
            if (presence == Presence.PRESENT and "请假" in clause) or _ABSENT.search(clause):
                continue
            if presence == Presence.LEAVE:
                is_undecided = not _is_plain_leave(clause, pattern)
            elif is_undecided := _is_kept_away(match, pattern):
                presence = Presence.LEAVE
            named = [ChainMatch(p, presence) for p in known.persons if p.name == match[0]]
            if len(named) > 1:
                why = f"名册中有{len(named)}位，是哪一位？"
                yield ChainQuestion(match[0], why, tuple(named), is_undecided=is_undecided)
            else:
                yield ask_whether(clause.strip("。"), named[0]) if is_undecided else named[0]


def _is_kept_away(match: re.Match[str], names: re.Pattern[str]) -> bool:
    """Whether a reason for staying away follows the name, or the list that it stands in."""
    rest = re.sub(f"^(?:[、和与及](?:{names.pattern}))+", "", match.string[match.end() :])
    return bool(_KEPT_AWAY.match(rest))


def _is_plain_leave(clause: str, names: re.Pattern[str]) -> bool:
    """Whether the clause holds only names, a usual reason and the word for leave."""
    return is_known_reason(_AROUND_NAMES.sub("", names.sub("", clause)))


def _is_attendee(match: re.Match[str]) -> bool:
    """Rule out a resident of the same name, an author who is quoted, and 李平 within 李平安."""
    clause = match.string
    if _RESIDENT.search(clause, 0, match.start()) or _NOT_THERE.match(clause, match.end()):
        return False
    if _QUOTED.search(clause, 0, match.start()) and _POST_AND_WORDS.match(clause, match.end()):
        return False
    return len(match[0]) > len("李平") or bool(_AFTER_A_NAME.match(clause, match.end()))

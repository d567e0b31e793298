"""The quotable fields that several registers share: of events, problems and results, votes."""

from dataclasses import replace

from daibiao.papers.reports.facts import phrases
from daibiao.papers.reports.facts.details import (
    RESULT,
    attendees,
    event_day,
    event_title,
    month,
    number,
    remarked_result,
    story,
    story_answer,
    story_quotation,
    title,
    value,
    year_of_term,
)
from daibiao.papers.reports.stories.story import WHOLE

EVENT_DETAILS = {
    "month": month("event__held_on"),
    "day": event_day(),
    "date": event_day(with_year=True),
    "title": title("event__title", phrases.event_name),
    "whole_name": title("event__title", phrases.whole_name),
    "quoted": title("event__title", phrases.quoted),
    "own_title": event_title(is_from_news=False),
    "news_title": event_title(is_from_news=True),
    "theme": title("event__title", phrases.theme),  # only stored drafts cite it
    "place": title("event__place"),
    "campaign": title("event__campaign"),
    "attendees": replace(value("event__attendances", attendees), is_person=True),
    "town": title("event__township__name"),
    RESULT: remarked_result("event__remark"),
}
STORY_DETAILS = {f"story_{part}": story(part) for part in ("problem", "action", "result")}
STORY_DETAILS["story_answer"] = story_answer()
STORY_DETAILS["story_quotation"] = story_quotation()
STORY_DETAILS["story_opened"] = story("result", phrases.self_opening)  # only stored drafts cite it
MATTER_DETAILS = STORY_DETAILS | {
    "story_sentence": story(WHOLE, phrases.whole_sentence),
    "year": year_of_term("received_on"),
}
BALLOTS = {name: number(name) for name in ("satisfied", "basically", "dissatisfied")}

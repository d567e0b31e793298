"""Fetch and queue the language model's typo checks of a draft, which a background worker runs."""

import logging
import sqlite3
from collections.abc import Sequence

from django.conf import settings

from daibiao.text.proofreading.language_model.cache import TyposByParagraph
from daibiao.text.proofreading.language_model.proofreader import ModelProofreader, paragraphs_of

log = logging.getLogger(__name__)


def cached_model_results(text: str) -> TyposByParagraph:
    """Return the typos found in paragraphs already checked; none if no model is installed."""
    return _read_cache(ModelProofreader(settings.CONFIGURATION.data), paragraphs_of(text))


def queue_model_check(text: str) -> int:
    """Queue the unchecked paragraphs for the worker and return their number."""
    checker, paragraphs = ModelProofreader(settings.CONFIGURATION.data), paragraphs_of(text)
    if not checker.is_ready:
        return 0
    results = _read_cache(checker, paragraphs)
    unread = [paragraph for paragraph in paragraphs if paragraph not in results]
    try:
        checker.memory.ask(unread)
    except sqlite3.Error:  # the page must work without the model
        log.exception("second look")
        return 0
    return len(unread)


def _read_cache(checker: ModelProofreader, paragraphs: Sequence[str]) -> TyposByParagraph:
    try:
        return checker.memory.get_typos(paragraphs) if checker.is_ready else {}
    except sqlite3.Error:
        log.exception("second look")
        return {}

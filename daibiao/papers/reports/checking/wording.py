"""Find the claims in a sentence that go beyond its evidence, for a person to look at.

No program can tell that a sentence means what its evidence means, so only one thing here is an
error: a matter that is called done, by its name, while its record is open.
"""

from collections.abc import Iterator, Sequence
from itertools import groupby, pairwise

from daibiao.lib.excerpts import excerpt
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.numerals import ONE_TO_TEN
from daibiao.papers.reports.check_results import (
    NEWS_LABEL,
    Fact,
    ProblemCause,
    ProblemLevel,
    SentenceProblem,
)
from daibiao.papers.reports.checking.agreement import MAX_QUOTED_CHARS
from daibiao.papers.reports.checking.stock_wording import is_stock, stock_words
from daibiao.papers.reports.drafts.evidence.effects import added_effects
from daibiao.papers.reports.facts.phrases import tells_event
from daibiao.text.prose.clauses import CLAUSE, FILLER, character_pairs
from daibiao.text.prose.segmentation import segment

# A clause is new if so many of its words, and such a part of its characters, are unknown.
MIN_UNKNOWN_WORDS = 2
MIN_UNKNOWN_SHARE = 0.6
# A sentence without a fact is stock wording if less than this part of each clause is unknown.
MAX_SHARE_IN_STOCK = 0.3
WITH_A_STATE = frozenset({"opinions", "suggestions", "livelihood-projects"})
_RUN = lazy_re(r"[\u4e00-\u9fff]+")
_TITLE = lazy_re("《(?:中华人民共和国)?([^《》]+)》")
# The law gives each its own procedure, so no similar word stands for one.
_POWERS = lazy_re("议案|质询|专题询问|约见|罢免|补选|执法检查|(?<=工作)评议|述职|票决")
# 不断, 不仅 and the like deny nothing.
_NEGATION = lazy_re("不(?![断仅但懈少])|未(?!来)|没有?|无(?!论)")
# Words that say how far a matter has come.
_IN_PART = r"了?(?:[^，。；\d]{0,6}的)?(?:[约近]?\d{1,2}(?:\.\d+)?[%％]|过半|一半|\d+[件项])"
_DONE = lazy_re(f"完[工成](?!{_IN_PART})|竣工|建成|办[结成好]|解决|化解|销号|通车|投入使用")
_SHARE_DONE = lazy_re(r"(?:完[工成]|进度)[^，。；\d]{0,8}(?:\d{1,2}(?:\.\d+)?[%％]|过半|一半)")
_PAST_VERB = lazy_re(r"([\u4e00-\u9fff]{2})了(?!解)")
_PROPOSED = lazy_re("建议|希望|要求|请求|呼吁|计划|打算|拟")
_NOT_YET = lazy_re(f"{_NEGATION.pattern}|即将|正在|还在|仍在|有待|进度|计划|继续")
_EXPECTED = lazy_re("预计|明年|来年|力争|争取|确保|推动|督促|将|要|需")
_LEAD_IN = lazy_re(f"[{ONE_TO_TEN}]是[^，了已]{{1,20}}")
_HONOUR = lazy_re("评为|荣获|表彰|名列|评价|肯定|考察|观摩")
_SATISFIED = "满意"
_GAIN = lazy_re("新[修建]|带动|增收|实现")
_NAME_OF_MATTER = lazy_re("[“《](?:关于)?([^”》]+?)(?:的建议)?[”》]")


def content_words(text: str) -> list[str]:
    """Return the words of two characters or more, and the runs that the dictionary lacks."""
    words: list[str] = []
    for run in _RUN.findall(text):
        parts = (run[start:end] for start, end in pairwise(segment(run)[1]))
        for is_loose, group in groupby(parts, key=_is_loose_character):
            members = [*group]
            words += ["".join(members)] if is_loose else members
    return [word for word in words if len(word) > 1]


def _is_loose_character(word: str) -> bool:
    return len(word) == 1 and word not in stock_words()


def unknown_words(clause: str, known: str) -> tuple[list[str], float]:
    """Return the clause's words that are not boilerplate nor in `known`, and their share of it."""
    words = content_words(clause)
    unknown = [word for word in words if not (is_stock(word) or _is_in(word, known))]
    return unknown, len("".join(unknown)) / max(1, len("".join(words)))


def _is_in(word: str, text: str) -> bool:
    return any(pair in text for pair in character_pairs(word))


def names_other_power(words: str, known: str) -> bool:
    """Whether the words name a power of the congress that the text `known` does not."""
    return any(power not in known for power in _POWERS.findall(words))


def states_result(text: str) -> bool:
    """Whether the text reports an event or a result, and is not just a lead-in or a motto."""
    if _LEAD_IN.fullmatch(text):
        return False
    return tells_event(text) or any(words.search(text) for words in (_DONE, _HONOUR, _GAIN))


def claims_honour_or_power(text: str) -> bool:
    """Whether the text claims an honour (荣获) or a legal power (质询), which needs a record."""
    return bool(_HONOUR.search(text) or _POWERS.search(text))


def new_clauses(text: str, cited: str) -> Iterator[tuple[int, int]]:
    """Yield the spans of clauses that claim a result or a legal power that `cited` lacks."""
    characters = set(cited)
    for clause in CLAUSE.finditer(text):
        unknown, share = unknown_words(clause[0], cited)
        unknown = [word for word in unknown if not characters.issuperset(word)]  # 清淤 for 清理淤泥
        is_new = len(unknown) >= MIN_UNKNOWN_WORDS and share >= MIN_UNKNOWN_SHARE
        if (is_new and states_result(clause[0])) or names_other_power(clause[0], cited):
            yield clause.span()


def _new_titles(text: str, cited: str) -> Iterator[tuple[int, int]]:
    """Yield the titles of laws and papers that the text `cited` lacks; they cannot be reworded."""
    for title in _TITLE.finditer(text):
        if title[1].strip(FILLER) and title[1] not in cited:
            yield title.span()


def word_problems(text: str, cited: str) -> Iterator[SentenceProblem]:
    """Yield a problem for each clause or title that claims more than the evidence text `cited`."""
    effects = ((text.index(c), text.index(c) + len(c)) for c in added_effects(text, cited))
    spans = sorted({*new_clauses(text, cited), *effects, *_new_titles(text, cited)})
    for start, end in spans:
        if not any(
            other != (start, end) and other[0] <= start < end <= other[1] for other in spans
        ):
            yield SentenceProblem(
                ProblemLevel.LOOK, ProblemCause.WORDS, f"依据里没有“{text[start:end]}”", start, end
            )


def claim_problems(text: str, cited: str) -> Iterator[SentenceProblem]:
    """Yield a problem for each 《title》, honour or legal power that the text `cited` lacks.

    Even a free retelling of a news item must not add one.
    """
    claims = (match for words in (_HONOUR, _POWERS) for match in words.finditer(text))
    has_honour = _HONOUR.search(cited) is not None
    new = (m for m in claims if m[0] not in cited and not (has_honour and _HONOUR.match(m[0])))
    for start, end in sorted({*_new_titles(text, cited), *(match.span() for match in new)}):
        yield SentenceProblem(
            ProblemLevel.LOOK, ProblemCause.WORDS, f"依据里没有“{text[start:end]}”", start, end
        )


def undone_problems(text: str, cited: Sequence[Fact]) -> Iterator[SentenceProblem]:
    """Yield a problem for the first claim of completion or satisfaction not in the cited news."""
    source = "。".join(fact.text for fact in cited)
    for clause in CLAUSE.finditer(text):
        is_done = says_done(clause[0]) and not _EXPECTED.search(clause[0])
        is_satisfied = _SATISFIED in clause[0] and "表示" in clause[0]
        if (
            (is_done and (_is_partly_done(clause[0], source) or not _tells_done(source, text)))
            or _was_only_proposed(clause[0], source)
            or (is_satisfied and _SATISFIED not in source)
        ):
            message = f"写的是“{clause[0]}”，信息稿里没有这样说，请对照原文看一看"
            yield SentenceProblem(ProblemLevel.LOOK, ProblemCause.UNSOLVED, message, *clause.span())
            return


def _tells_done(source: str, text: str) -> bool:
    """Whether a sentence of `source` that shares words with `text` reports something as done."""
    pairs = {*character_pairs(text)}
    return any(
        says_done(clause) and not _EXPECTED.search(clause)
        for sentence in source.split("。")
        if not pairs.isdisjoint(character_pairs(sentence))
        for clause in CLAUSE.findall(sentence)
    )


def _is_partly_done(clause: str, source: str) -> bool:
    """Return whether the source reports the clause's matter as only partly done: 完成60%."""
    matter = {*character_pairs(_DONE.sub("，", clause))}
    shared = {one: len(matter & {*character_pairs(one)}) for one in CLAUSE.findall(source)}
    most = max(shared.values(), default=0)
    return most > 0 and all(_SHARE_DONE.search(one) for one in shared if shared[one] == most)


def _was_only_proposed(clause: str, source: str) -> bool:
    """Return whether the clause tells as done what the source has only as a proposal or a plan."""
    for verb in _PAST_VERB.findall(clause):
        leads = [
            source_clause.partition(verb)[0]
            for source_clause in CLAUSE.findall(source)
            if verb in source_clause
        ]
        if leads and all(map(_PROPOSED.search, leads)) and f"{verb}了" not in source:
            return not _PROPOSED.search(clause)
    return False


def source_problems(text: str, nearby: str, *, has_value: bool) -> Iterator[SentenceProblem]:
    """Yield a "no source" problem for a sentence without evidence that claims something new.

    Boilerplate, and a summary of the evidence text `nearby`, get none.
    """
    is_stock_wording = all(
        len(unknown) < MIN_UNKNOWN_WORDS and share < MAX_SHARE_IN_STOCK
        for unknown, share in (unknown_words(clause, nearby) for clause in CLAUSE.findall(text))
    )
    is_new = not is_stock_wording and (has_value or states_result(text))
    if is_new or names_other_power(text, nearby) or added_effects(text, nearby):
        yield SentenceProblem(
            ProblemLevel.LOOK, ProblemCause.NO_SOURCE, "台账里没有找到这句话的依据", 0, len(text)
        )


def says_not_yet(text: str) -> bool:
    return _NOT_YET.search(text) is not None


def says_done(clause: str) -> bool:
    return bool(_DONE.search(clause)) and tells_event(clause) and not says_not_yet(clause)


def unsolved_problems(
    text: str, facts: Sequence[Fact], cited: Sequence[Fact], *, is_row: bool
) -> Iterator[SentenceProblem]:
    """Yield a problem for the first clause that calls an unresolved matter done.

    It is an error if the sentence cites that record or has its title, and else only a doubt.
    """
    unsolved = [fact for fact in facts if fact.is_unsolved]
    if not unsolved:
        return
    # A news item tells of many things, so its 完工 may be of any.
    solved = "".join(f.text.partition(NEWS_LABEL)[0] for f in facts if not f.is_unsolved)
    sure = [fact for fact in unsolved if fact in cited or is_named(fact, text)]
    for clause in CLAUSE.finditer(text):
        done = _DONE.search(clause[0])
        if done is None or says_not_yet(clause[0]) or _EXPECTED.search(clause[0], 0, done.start()):
            continue
        if done[0] in solved or any(clause[0] in fact.text for fact in facts):
            continue
        if is_row or tells_event(clause[0]):
            matter = excerpt((sure or unsolved)[0].text, MAX_QUOTED_CHARS)
            message = f"写成了已经办成，台账里这件事还没有办成（依据：{matter}）"
            level = (
                ProblemLevel.ERROR
                if sure and not _tells_solved_matter(facts)
                else ProblemLevel.LOOK
            )
            yield SentenceProblem(level, ProblemCause.UNSOLVED, message, *clause.span())
            return


def is_named(fact: Fact, text: str) -> bool:
    """Whether the text has the title of the record."""
    name = _NAME_OF_MATTER.search(fact.text.partition(NEWS_LABEL)[0])
    return fact.total is None and name is not None and name[1] in text


def _tells_solved_matter(facts: Sequence[Fact]) -> bool:
    """Whether one of the facts is a resolved matter, which "finished" (完工) may refer to."""
    return any(f.address and f.address[0] in WITH_A_STATE and not f.is_unsolved for f in facts)


def negation_problems(text: str, cited: str) -> Iterator[SentenceProblem]:
    """Yield a problem where `text` affirms what the evidence `cited` negates, or the reverse."""
    for side, other, is_denied_here in ((cited, text, False), (text, cited, True)):
        for negation in _NEGATION.finditer(side):
            words = side[negation.end() : negation.end() + 2]
            if not character_pairs(words) or _affirms(side, words):
                continue
            if _affirms(other, words) and not _denies(other, words):
                start = negation.start() if is_denied_here else text.index(words)
                end = negation.end() + 2 if is_denied_here else start + 2
                has_it = (clause for clause in CLAUSE.findall(cited) if words in clause)
                message = f"依据里是“{next(has_it)}”，意思可能写反了"
                yield SentenceProblem(ProblemLevel.LOOK, ProblemCause.NEGATION, message, start, end)


def _affirms(text: str, words: str) -> bool:
    return any(words in clause and not says_not_yet(clause) for clause in CLAUSE.findall(text))


def _denies(text: str, words: str) -> bool:
    return any(words in clause and says_not_yet(clause) for clause in CLAUSE.findall(text))

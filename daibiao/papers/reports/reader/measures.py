"""Decide which statistic each number of a paragraph states, and whether that is certain."""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.codes import AND, NOT, WITHIN, base_of, figure_of, with_filter, without_subject
from daibiao.figures.comparisons import AGAINST
from daibiao.figures.register_queries.query import is_query
from daibiao.papers.reports.links import Link, Operand
from daibiao.papers.reports.reader.binding import NumberBinding, link_to, register_of
from daibiao.papers.reports.reader.clauses import NumberClause, is_declared
from daibiao.papers.reports.reader.derived_numbers import named_share, read_derived
from daibiao.papers.reports.reader.doubts import doubt_of_rows, doubt_of_words, negated_word
from daibiao.papers.reports.reader.earlier_numbers import ROSTER, EarlierNumbers, total_of
from daibiao.papers.reports.reader.label_counts import (
    LIKELY_PROBABILITY,
    UNRECORDED,
    BlankContext,
    Labels,
    fits_unit,
    links_of_label,
)
from daibiao.papers.reports.reader.phrases import ChoiceSource
from daibiao.papers.reports.reader.plain_sentences import USUAL_ACTORS, is_plain, is_qualified
from daibiao.papers.reports.reader.setting import TownSetting
from daibiao.papers.reports.reader.wordings import (
    AS_TRUE,
    CHOICES,
    NEIGHBOURS,
    OCCASIONS,
    among_named,
    confirmed_figures,
    figure_named,
    is_untaught,
    label_names,
    match_wordings,
    with_choices,
    with_labels,
    words_of_figure,
)
from daibiao.text.prose.lexicon.vocabulary import Role

MAX_OFFERS = 5
NEIGHBOUR_CHARS = 24
VILLAGE_CHARS = 10
_OWN_DEPUTIES, _VILLAGES = "deputies.township", "villages.total"
_KINDS_OF_VILLAGE = frozenset({"villages.administrative", "villages.communities"})
_OCCASION_WORDS = frozenset(word for word, _ in OCCASIONS)
_EITHER = "?"  # before another figure of a line in `confirmed.tsv`
_AND_OTHERS = frozenset({"加上", "连同", "等"})


@dataclass(frozen=True)
class _Candidate:
    """A statistic that a number may mean, filtered as the text says; `is_exact` if not by guess."""

    link: Link
    is_exact: bool = False
    not_narrowed_to: str = ""  # a name or a time by which its rows cannot be told apart

    @property
    def code(self) -> str:
        return self.link.operands[0].key


class MeasureReader:
    """Decides which statistic the number in one clause states, or which ones to suggest.

    It uses the clause's words, the classifier's labels and the paragraph's earlier numbers.
    """

    def __init__(
        self,
        clause: NumberClause,
        labels: Labels,
        earlier: EarlierNumbers,
        town: TownSetting,
        text: str,
    ) -> None:
        self._clause, self._labels, self._earlier = clause, labels, earlier
        self._town, self._text = town, text
        self._label, probability = labels[0]
        self._is_label_likely = probability >= LIKELY_PROBABILITY

    def read(self, phrase: str, codes: Sequence[str]) -> NumberBinding:
        """Return the number with its statistic if that is certain, or else only with suggestions.

        `phrase` is the key under which a choice for this wording may be remembered, and `codes` are
        the statistic codes of the paper's previous numbers, the nearest first.
        """
        clause, selection = self._clause, self._clause.selection
        unread = NumberBinding(
            slot=clause.slot, figure=None, selection=selection, words=clause.written
        )
        if derived := self._derived(unread):
            return derived
        blank = BlankContext(clause.written, clause.slot.unit, codes)
        guesses = [links_of_label(label, blank) for label, _ in self._labels]
        worded = self._worded()
        remembered = self._remembered(phrase, worded)
        confirmed = remembered or confirmed_figures(clause.written) or self._named(worded)
        links = self._in_order(confirmed[:1], worded, guesses)
        if not links:
            return replace(unread, why=selection.doubt)
        is_confirmed = bool(confirmed) and links[0] == link_to(confirmed[0])
        is_worded = len(worded) == 1 and links[0] == link_to(worded[0])
        first = self._for_its_rows(links[0], is_confirmed=is_confirmed, is_measure=bool(remembered))
        why = doubt_of_rows(clause, first.code, first.not_narrowed_to)
        if not (why or is_confirmed or links[0] in map(link_to, worded)):
            why = doubt_of_words(clause, first.code, self._text)
        is_agreed = is_worded and self._is_not_denied(worded[0])
        is_sure = is_confirmed or is_agreed or (is_worded and self._has_only_declared_words)
        is_sure = is_sure or (bool(guesses[0]) and self._is_sure_by_label(first.code))
        others = (self._for_its_rows(link).link for link in links[1:])
        wider = () if first.is_exact else (*self._of_selection(links[0]), links[0])
        offers = dict.fromkeys((first.link, *wider, *others))
        quotient = self._earlier.quotient_for(first.code)
        offered = replace(
            unread,
            offers=tuple(offers)[:MAX_OFFERS],
            is_likely=is_sure and not why,
            may_be_recorded=is_sure or bool(worded) or self._label not in UNRECORDED,
            why=why,
            also_true=(quotient,) if quotient else (),
            is_either=bool(quotient),
        )
        if first.code in _KINDS_OF_VILLAGE:  # a town need not have told its 社区 apart
            return replace(offered, is_likely=False)
        if why or not first.is_exact:
            return offered
        may_be_a_part = bool(remembered) and clause.follows_a_topic and not clause.begins_anew
        is_settled = (is_confirmed and not (selection.narrows or may_be_a_part)) or (
            is_agreed and self._is_plain(worded[0])
        )
        if not is_settled:
            return offered
        return self._with_other_readings(
            replace(offered, figure=first.code), confirmed[1:] if is_confirmed else ()
        )

    def _derived(self, unread: NumberBinding) -> NumberBinding | None:
        """Return the number read as a share or a change; None for a count or a predefined rate."""
        derived = read_derived(unread, self._clause, self._labels, self._earlier)
        share = "" if derived and derived.offers else named_share(self._clause, self._earlier)
        rate = BY_CODE.get(self._label)
        is_that_rate = rate is not None and rate.numerator == base_of(share)
        if not figure_of(share) or is_that_rate or self._worded():
            return derived
        selection = replace(unread.selection, part="")
        offer = link_to(selection.narrow(share, self._town)[0])
        return replace(unread, offers=(offer,), why=selection.doubt)

    @property
    def _has_only_declared_words(self) -> bool:
        return all(map(is_declared, self._clause.own))

    def _named(self, worded: Sequence[str]) -> list[str]:
        """Return [code] of the statistic whose exact name is the clause, or [].

        The list is also empty if the clause fully matches the wording of a statistic in `worded`.
        """
        is_of_another = worded and self._has_only_declared_words
        return [] if is_of_another else figure_named(self._clause.written)

    def _is_not_denied(self, code: str) -> bool:
        """Whether the classifier predicts this statistic, or has no label for it to predict."""
        is_left_alone = is_untaught(code) and self._has_only_declared_words
        return is_left_alone or label_names(self._label, code)

    def _remembered(self, phrase: str, worded: Sequence[str]) -> list[str]:
        """Return [code] if earlier signed papers agree on this phrase's statistic, else []."""
        chosen = self._town.remembered.get(phrase, {})
        own, of_county = (
            [without_subject(code) for code, source in chosen.items() if source is wanted]
            for wanted in (ChoiceSource.OWN, ChoiceSource.COUNTY)
        )
        codes = own or of_county
        if len(codes) != 1:
            return []
        # 已办结□件 names no register, and goes on with that of the words before it.
        has_noun = any(word.role in {Role.THING, Role.UNKNOWN} for word in self._clause.own)
        before = [number.code for number in self._earlier.numbers[-1:]] or worded
        is_of_another = before and register_of(codes[0]) not in map(register_of, before)
        return [] if is_of_another and not has_noun else codes

    def _worded(self) -> list[str]:
        """Return the codes of the statistics whose declared wording matches the clause."""
        codes, total = match_wordings(self._clause.words), self._earlier.whole
        if total and total.code == _OWN_DEPUTIES:  # 在65名代表中 the women are not of all levels
            codes = [c for c in codes if c.startswith(_OWN_DEPUTIES) or register_of(c) != ROSTER]
        codes = codes or self._part_named()
        named = [code for code in codes if label_names(self._label, code)]
        if not named:
            return codes
        rivals = (code for code in codes if register_of(code) == register_of(named[0]))
        return [*dict.fromkeys((*named, *rivals))]

    def _part_named(self) -> list[str]:
        """Return [code] of the preceding total, filtered by a category named alone, or [].

        Example: 收到建议20件，其中道路交通类5件.
        """
        own, total = self._clause.words.own, self._earlier.whole.code if self._earlier.whole else ""
        if not own or not own <= CHOICES or AND in total or figure_of(total) is None:
            return []
        return [*filter(None, [with_choices(base_of(total), own)])]

    def _in_order(
        self, confirmed: Sequence[str], worded: Sequence[str], guesses: Sequence[Sequence[Link]]
    ) -> list[Link]:
        """Return the statistics that the clause may mean, as links, the likeliest first.

        A likely classifier label comes first, unless a confirmed wording matches. A fully matched
        wording also outranks it if it belongs to the register of the label or of the preceding
        total, or has a verb that the label lacks.
        """
        register, total = register_of(self._label), self._earlier.whole
        registers = {register, register_of(total.code if total else "")} - {ROSTER}
        acts = {word.meaning for word in self._clause.own if word.role is Role.ACT}
        is_a_figure = self._label in BY_CODE and register != ROSTER
        lacks_verb = is_a_figure and not acts <= words_of_figure(self._label)[0]
        is_denied = self._label in BY_CODE and bool(acts & words_of_figure(self._label)[1])
        is_overruled = bool(confirmed or (worded and is_denied)) or any(
            self._is_not_denied(code)
            or (self._has_only_declared_words and (register_of(code) in registers or lacks_verb))
            for code in worded
        )
        links = [
            *self._negated(),
            *(guesses[0][:1] if self._is_label_likely and not is_overruled else ()),
            *map(link_to, (*confirmed, *worded)),
            *(link for links in guesses for link in links[:1]),
            *(link for links in guesses for link in links[1:]),
        ]
        return [link for link in dict.fromkeys(links) if fits_unit(link, self._clause.slot.unit)]

    def _negated(self) -> list[Link]:
        """Return [link] to the records that a negated verb leaves (未面商: not 面商), or []."""
        negated, words = negated_word(self._clause, self._text), self._clause.words
        if negated is None or negated.role is not Role.ACT:
            return []
        codes = match_wordings(replace(words, own=words.own - {"没有"}))
        figure = BY_CODE.get(codes[0]) if len(codes) == 1 else None
        if figure is None or total_of(figure) is figure:
            return []
        rest = with_filter(total_of(figure).code, WITHIN.field, NOT + figure.code)
        return [link_to(rest)] if rest else []

    def _for_its_rows(
        self, link: Link, *, is_confirmed: bool = False, is_measure: bool = False
    ) -> _Candidate:
        """Return the statistic with all filters from its clause, sentence and headings applied.

        A confirmed wording already includes the filters that its clause names, unless `is_measure`
        says that it only identifies what is counted.
        """
        selection, earlier = self._clause.selection, self._earlier
        if link.formula:
            parts = [selection.narrow(operand.key, self._town) for operand in link.operands]
            narrowed = replace(link, operands=tuple(Operand(code) for code, _ in parts))
            return _Candidate(narrowed, not_narrowed_to=parts[0][1])
        code = said = link.operands[0].key
        if not (is_query(code) or AGAINST in code):
            code = said = code if is_confirmed and not is_measure else self._as_said(code)
        if not (is_query(code) or AGAINST in code):
            code = earlier.as_part(self._on_occasion(code), self._clause)
        if rows := earlier.rows_of_rate(code, self._clause):
            return _Candidate(link_to(code), not_narrowed_to=rows)
        is_exact = earlier.is_certain_part(said, code) if earlier.whole else code == said
        if is_confirmed and not earlier.is_part(code):
            is_exact = code == said
        code, not_narrowed_to = selection.narrow(code, self._town)
        is_exact = is_exact and not selection.is_guessed and len(selection.names) <= 1
        return _Candidate(link_to(code), is_exact, not_narrowed_to)

    def _of_selection(self, link: Link) -> list[Link]:
        """Return the statistic with only the context's filters, with and without a guessed time."""
        if link.formula:
            return []
        own = self._clause.selection
        undated = replace(own, days=own.heading_days, session=None) if own.is_guessed else own
        return [
            link_to(rows.narrow(link.operands[0].key, self._town)[0]) for rows in (own, undated)
        ]

    def _as_said(self, code: str) -> str:
        """Return the code with the category and subset filters that the clause itself names."""
        clause = self._clause
        near = self._text[
            max(0, clause.slot.start - VILLAGE_CHARS) : clause.slot.end + VILLAGE_CHARS
        ]
        if code == _VILLAGES and "社区" in near:  # otherwise 行政村 is loosely said of both
            own = links_of_label(code, BlankContext(clause.written, clause.slot.unit))
            return own[0].operands[0].key
        word, meant = NEIGHBOURS.get(code, ("", ""))
        if word and word in self._text[clause.slot.end : clause.slot.end + NEIGHBOUR_CHARS]:
            return meant
        if not clause.has("等"):  # otherwise they are only examples
            choices = (clause.words.own & CHOICES) - words_of_figure(code)[0]
            code = with_labels(with_choices(code, choices) or code, clause.written)
        return code if clause.selection.names else among_named(code, clause.written) or code

    def _on_occasion(self, code: str) -> str:
        """Return the code limited to the one type of event that its sentence names, if any.

        In 召开座谈会3场，收集意见20条 the opinions are those collected at the forums.
        """
        words = [*self._clause.lead_in, *self._clause.before]
        own = [word for word in self._clause.before if word.meaning in _OCCASION_WORDS]
        told = [word.meaning for word in own or words] + [
            "day"
        ] * self._clause.selection.is_of_a_day
        meant = {OCCASIONS[meaning, code] for meaning in told if (meaning, code) in OCCASIONS}
        is_among_others = any(self._text[word.start : word.end] in _AND_OTHERS for word in words)
        is_of_one = len(meant) == 1 and not (is_among_others or self._clause.begins_anew)
        return meant.pop() if is_of_one else code

    def _is_sure_by_label(self, code: str) -> bool:
        """Whether the classifier's label alone is enough to highlight this statistic.

        It is not if the clause has an unknown word and none of the statistic's words.
        """
        allowed = frozenset() if "@" in code else words_of_figure(code)[0]
        has_unknown = any(word.role is Role.UNKNOWN for word in self._clause.own)
        lacks_its_words = allowed and allowed.isdisjoint(self._clause.words.own - USUAL_ACTORS)
        return self._is_label_likely and not (has_unknown and lacks_its_words)

    def _is_plain(self, code: str) -> bool:
        is_whole = not is_qualified(self._clause, self._text, self._town.names)
        return is_whole and is_plain(self._clause, code, self._earlier.of_statement)

    def _with_other_readings(self, settled: NumberBinding, listed: Sequence[str]) -> NumberBinding:
        """Return the number with the other statistics that its wording may mean as `also_true`.

        They are the `listed` codes, or else the alternative declared for its statistic.
        """
        clause = self._clause
        if listed:
            codes = (code.removeprefix(_EITHER) for code in listed)
            others = tuple(clause.selection.narrow(code, self._town)[0] for code in codes)
            return replace(settled, also_true=others, is_either=listed[0].startswith(_EITHER))
        word, other = AS_TRUE.get(settled.code, ("", ""))
        is_named = any(earlier.meaning == word for earlier in (*clause.lead_in, *clause.before))
        if is_named and not clause.says_whole:
            return replace(settled, also_true=(other,), is_either=True)
        return settled

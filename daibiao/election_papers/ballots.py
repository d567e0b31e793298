"""Ballots for printing, which need two proofreaders and no glyph missing from the fonts."""

from __future__ import annotations

from dataclasses import dataclass, replace

from daibiao.documents.form import PrintedForm
from daibiao.documents.glyphs import missing_glyphs
from daibiao.election_papers.forms_voting import ballot, digest_of, next_vote, vote_of
from daibiao.election_papers.template import Occasion
from daibiao.elections.models import Contest, Poll
from daibiao.elections.voting import may_print

PROOF_SUFFIX = "（校样，不得使用）"


@dataclass(frozen=True)
class Proofed:
    """A ballot with its proofreaders and the characters that the fonts lack."""

    form: PrintedForm
    digest: str
    readers: tuple[str, ...]
    missing: tuple[str, ...]

    @property
    def is_ready(self) -> bool:
        return len(self.readers) > 1 and not self.missing


def proofed(occasion: Occasion, poll: Poll) -> Proofed:
    """Return the ballot with those proofreaders who confirmed its current text."""
    form = ballot(occasion, vote_of(occasion, poll))
    digest = digest_of(form)
    readers = tuple(proof.name for proof in poll.proofs.all() if proof.digest == digest)
    names = "".join(str(candidate) for candidate in poll.candidates.all())
    return Proofed(form, digest, readers, tuple(missing_glyphs(names)))


def ballots_to_print(occasion: Occasion) -> tuple[PrintedForm, ...]:
    """Until two people have confirmed the names, a ballot is marked as a proof."""
    return tuple(_ballot_or_proof(occasion, contest) for contest in occasion.contests)


def _ballot_or_proof(occasion: Occasion, contest: Contest) -> PrintedForm:
    form = ballot(occasion, next_vote(occasion, contest))
    upcoming = [
        poll for poll in occasion.book.polls.get(contest.pk, []) if poll.declared_on is None
    ]
    if upcoming and may_print(upcoming[0], digest_of(form)):
        return form
    return replace(form, title=f"{form.title}{PROOF_SUFFIX}")

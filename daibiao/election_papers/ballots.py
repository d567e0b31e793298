"""The ballots that may be printed: read by two people, with no character that a font lacks."""

from __future__ import annotations

from dataclasses import dataclass, replace

from daibiao.documents.form import PrintedForm
from daibiao.documents.glyphs import missing_glyphs
from daibiao.election_papers.forms_voting import ballot, digest_of, next_vote, vote_of
from daibiao.election_papers.template import Occasion
from daibiao.elections.models import Contest, Poll
from daibiao.elections.voting import may_print

PROOF = "（校样，不得使用）"


@dataclass(frozen=True)
class Proofed:
    """A ballot with what stands in the way of printing it."""

    form: PrintedForm
    digest: str
    readers: tuple[str, ...]
    missing: tuple[str, ...]

    @property
    def is_ready(self) -> bool:
        return len(self.readers) > 1 and not self.missing


def proofed(occasion: Occasion, poll: Poll) -> Proofed:
    """The ballot with its readers; who read it before its words changed does not count."""
    form = ballot(occasion, vote_of(occasion, poll))
    digest = digest_of(form)
    readers = tuple(proof.name for proof in poll.proofs.all() if proof.digest == digest)
    names = "".join(str(candidate) for candidate in poll.candidates.all())
    return Proofed(form, digest, readers, tuple(missing_glyphs(names)))


def ballots_to_print(occasion: Occasion) -> tuple[PrintedForm, ...]:
    """Until two people have confirmed the names, a ballot is marked as a proof."""
    return tuple(_printed(occasion, contest) for contest in occasion.contests)


def _printed(occasion: Occasion, contest: Contest) -> PrintedForm:
    form = ballot(occasion, next_vote(occasion, contest))
    upcoming = [
        poll for poll in occasion.book.polls.get(contest.pk, []) if poll.declared_on is None
    ]
    if upcoming and may_print(upcoming[0], digest_of(form)):
        return form
    return replace(form, title=f"{form.title}{PROOF}")

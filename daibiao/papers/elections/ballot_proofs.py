"""Ballots for printing, which need two proofreaders and no glyph missing from the fonts."""

from dataclasses import dataclass, replace

from daibiao.papers.elections.forms_voting import build_ballot, digest_of, next_vote, vote_of
from daibiao.papers.elections.template import PaperContext
from daibiao.records.elections.models import Contest, Poll
from daibiao.records.elections.voting import may_print
from daibiao.text.documents.pdf import missing_glyphs
from daibiao.text.documents.printed_form import PrintedForm

PROOF_SUFFIX = "（校样，不得使用）"


@dataclass(frozen=True)
class BallotProof:
    """A ballot with its proofreaders and the characters that the fonts lack."""

    form: PrintedForm
    digest: str
    readers: tuple[str, ...]
    missing: tuple[str, ...]

    @property
    def is_ready(self) -> bool:
        return len(self.readers) > 1 and not self.missing


def load_ballot_proof(occasion: PaperContext, poll: Poll) -> BallotProof:
    """Return the ballot with those proofreaders who confirmed its current text."""
    form = build_ballot(occasion, vote_of(occasion, poll))
    digest = digest_of(form)
    readers = tuple(proof.name for proof in poll.proofs.all() if proof.digest == digest)
    names = "".join(str(candidate) for candidate in poll.candidates.all())
    return BallotProof(form, digest, readers, tuple(missing_glyphs(names)))


def ballots_to_print(occasion: PaperContext) -> tuple[PrintedForm, ...]:
    """Return each district's ballot, marked 校样 until two people have proofread its names."""
    return tuple(_ballot_or_proof(occasion, contest) for contest in occasion.contests)


def _ballot_or_proof(occasion: PaperContext, contest: Contest) -> PrintedForm:
    form = build_ballot(occasion, next_vote(occasion, contest))
    upcoming = [
        poll for poll in occasion.records.polls.get(contest.pk, []) if poll.declared_on is None
    ]
    if upcoming and may_print(upcoming[0], digest_of(form)):
        return form
    return replace(form, title=f"{form.title}{PROOF_SUFFIX}")

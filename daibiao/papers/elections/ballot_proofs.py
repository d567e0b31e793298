"""Check ballots before printing: each needs two proofreaders and every glyph in the fonts."""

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


def load_ballot_proof(context: PaperContext, poll: Poll) -> BallotProof:
    """Return a voting round's ballot, with the proofreaders who confirmed its current text."""
    form = build_ballot(context, vote_of(context, poll))
    digest = digest_of(form)
    readers = tuple(proof.name for proof in poll.proofs.all() if proof.digest == digest)
    names = "".join(str(candidate) for candidate in poll.candidates.all())
    return BallotProof(form, digest, readers, tuple(missing_glyphs(names)))


def ballots_to_print(context: PaperContext) -> tuple[PrintedForm, ...]:
    """Return each district's ballot, marked 校样 until two people have proofread its names."""
    return tuple(_ballot_or_proof(context, contest) for contest in context.contests)


def _ballot_or_proof(context: PaperContext, contest: Contest) -> PrintedForm:
    form = build_ballot(context, next_vote(context, contest))
    upcoming = [
        poll for poll in context.records.polls.get(contest.pk, []) if poll.declared_on is None
    ]
    if upcoming and may_print(upcoming[0], digest_of(form)):
        return form
    return replace(form, title=f"{form.title}{PROOF_SUFFIX}")

"""The election of the next congress: voted on two days ago, one seat is still to be filled."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import timedelta
from itertools import cycle
from typing import Any

from django.db.models import Model

from daibiao.demo.days import on
from daibiao.demo.tale import Tale
from daibiao.documents.paper import Paper
from daibiao.election_papers.catalogue import BY_CODE
from daibiao.election_papers.template import Occasion
from daibiao.election_papers.writing import kept
from daibiao.elections.book import ElectionBook
from daibiao.elections.models import (
    Candidate,
    CommitteeMember,
    Contest,
    Done,
    Election,
    Objection,
    Poll,
    Station,
    Tally,
)
from daibiao.elections.rules.counting import Round
from daibiao.lib.strokes import order_of
from daibiao.people.kinds.mandates import Level
from daibiao.people.models import Person
from daibiao.places.models import District
from daibiao.registers.actions import save, save_new

VOTED = (11, 18)
PAPER = "云人常发〔2025〕31号（演示）"
POSTS = ("chair", "vice", "vice", *("member",) * 6)
# what went out before the vote, and how many days before it
EARLY_NOTICE_DAYS = {"decided": 90, "committee": 75, "districts": 66, "day": 66, "list": 21}
LATE_NOTICE_DAYS = {"first": 16, "final": 8, "places": 4}
PROPOSED = ("voters", "organisation", "party")
PROPOSERS = {"voters": "", "organisation": "镇总工会", "party": "中共青山镇委员会"}
VOTE_SHARES = (0.62, 0.3)  # of the ballots: who is elected, who is not
NEAR_MISS_SHARE = 0.49


def tell_election(tale: Tale, year: int) -> None:
    election = _add_election(tale, year)
    districts = list(District.objects.filter(township=tale.town).order_by("number"))
    contests = [_build_contest(tale, election, district) for district in districts]
    _add(tale, contests)
    _link(
        tale,
        Contest.villages.through,
        [
            {"contest": contest, "village": village}
            for contest, district in zip(contests, districts, strict=True)
            for village in district.villages.all()
        ],
    )
    stations = [_build_station(tale, contest) for contest in contests]
    _add(tale, stations)
    people = _add_candidates(tale, contests)
    _publish(tale, election)
    _count(tale, stations, people)


def _add(tale: Tale, rows: Sequence[Model]) -> None:
    save_new(rows=rows, township=tale.town.pk, by=tale.by)


def _link(tale: Tale, through: Any, pairs: Sequence[dict[str, Model]]) -> None:
    _add(tale, [through(**pair) for pair in pairs])


def _add_election(tale: Tale, year: int) -> Election:
    day = on(year, *VOTED)
    election = Election(
        township=tale.town,
        term=tale.terms[Level.TOWNSHIP].number + 1,
        day=day,
        decision=PAPER,
        decided_on=day - timedelta(days=90),
        population=tale.size.population,
        seats=tale.size.township_seats,
        registered_from=day - timedelta(days=60),
        registered_until=day - timedelta(days=25),
        registered_at="各村党群服务中心",
        office="镇人大办公室",
        office_phone="000-5550012",
    )
    save(row=election, township=tale.town.pk, by=tale.by)
    members = [
        CommitteeMember(
            election=election,
            name=tale.new_name(),
            post=post,
            appointed_on=election.decided_on,
            document=PAPER,
        )
        for post in POSTS
    ]
    _add(tale, members)
    received = day - timedelta(days=19)
    objection = Objection(
        election=election,
        received_on=received,
        objector=tale.name(),
        about=tale.name(),
        content="今年春天迁入本村，名单里没有。",
        decision="added",
        decided_on=received + timedelta(days=2),
        told_on=received + timedelta(days=2),
    )
    save(row=objection, township=tale.town.pk, by=tale.by)
    return election


def _build_contest(tale: Tale, election: Election, district: District) -> Contest:
    """Build a contest whose population is proportional to its seats."""
    share = tale.size.population / tale.size.township_seats
    people = round(share * district.seats) + tale.number(-60, 60)
    voters = round(people * tale.number(74, 80) / 100)
    return Contest(
        election=election,
        number=district.number,
        population=people,
        seats=district.seats,
        listed=voters,
        came_of_age=voters // 20,
        voter_groups=voters // 40,
    )


def _build_station(tale: Tale, contest: Contest) -> Station:
    village = tale.villages[(contest.number - 1) // 2]
    return Station(
        contest=contest,
        place=f"{village}党群服务中心",
        hours="8:00至17:00",
        presiding=tale.name(),
        scrutineers=f"{tale.name()}、{tale.name()}",
        tellers=tale.name(),
        expected=contest.listed,
    )


def _add_candidates(tale: Tale, contests: Sequence[Contest]) -> dict[int, list[Candidate]]:
    """One more than seats; of each district's deputies one stands again."""
    sitting = iter(tale.deputies_on(contests[0].election.day))
    people = {}
    for contest in contests:
        incumbent = next(sitting)
        ways = cycle(PROPOSED)
        rows = [_build_candidate(tale, contest, next(ways), incumbent)]
        rows += [_build_candidate(tale, contest, next(ways), None) for _ in range(contest.seats)]
        rows.sort(key=lambda candidate: order_of(candidate.name))
        for position, candidate in enumerate(rows, start=1):
            candidate.position = position
        people[contest.pk] = rows
    _add(tale, [candidate for rows in people.values() for candidate in rows])
    return people


def _build_candidate(tale: Tale, contest: Contest, way: str, incumbent: Person | None) -> Candidate:
    day = contest.election.day
    signers = [f"{tale.name()} {number}" for number in range(11, 22)] if way == "voters" else []
    female = tale.number(0, 2) == 0
    return Candidate(
        contest=contest,
        name=incumbent.name if incumbent else tale.new_name(),
        sex=incumbent.sex if incumbent else ("female" if female else "male"),
        birth=incumbent.birth
        if incumbent
        else f"{tale.number(1966, 1998)}-{tale.number(1, 12):02d}",
        ethnicity=incumbent.ethnicity if incumbent else "汉族",
        education=incumbent.education if incumbent else tale.pick(("高中", "大专", "本科")),
        party=incumbent.party if incumbent else tale.pick(("cpc", "mass", "mass")),
        post=incumbent.post if incumbent else f"{tale.villages[(contest.number - 1) // 2]}村民",
        category=incumbent.category if incumbent else "farmer",
        proposed_by=way,
        proposer=PROPOSERS[way],
        proposers="\n".join(signers),
        relatives="无",
        received_on=day - timedelta(days=18),
        agrees=True,
        no_foreign_support=True,
        checked_by=tale.by.name or "人大干事",
        checked_on=day - timedelta(days=12),
        state="final",
    )


def _publish(tale: Tale, election: Election) -> None:
    """The notices with their words and numbers, as they went out."""
    book = ElectionBook(election)
    rows: list[Done] = []
    for what, days in (EARLY_NOTICE_DAYS | LATE_NOTICE_DAYS).items():
        row = Done(election=election, what=what, on=election.day - timedelta(days=days))
        template = BY_CODE.get(what)
        paper = template.make(Occasion(book=book, on=row.on)) if template else None
        if isinstance(paper, Paper):
            row.words, row.number = kept(paper), len(rows)
        else:
            row.document = PAPER
        rows.append(row)
    _add(tale, rows)


def _count(tale: Tale, stations: Sequence[Station], people: dict[int, list[Candidate]]) -> None:
    """Every district is declared; in the first one a seat is left, voted on in five days."""
    polls, tallies, won = [], [], []
    for station in stations:
        contest, standing = station.contest, people[station.contest_id]
        poll = Poll(contest=contest, held_on=contest.election.day, seats=contest.seats)
        poll.declared_on, poll.declared_by, poll.is_valid = poll.held_on, station.presiding, True
        polls.append(poll)
        seats = contest.seats - (station is stations[0])
        won.append(standing[:seats])
        tallies += _build_tallies(tale, poll, station, standing, seats)
    _add(tale, polls)
    _add(tale, tallies)
    pairs = [(poll, candidate) for poll in polls for candidate in people[poll.contest_id]]
    _link(
        tale,
        Poll.candidates.through,
        [{"poll": p, "candidate": candidate} for p, candidate in pairs],
    )
    elected = [
        (poll, candidate) for poll, ones in zip(polls, won, strict=True) for candidate in ones
    ]
    _link(
        tale,
        Poll.elected.through,
        [{"poll": p, "candidate": candidate} for p, candidate in elected],
    )
    _add_further_round(tale, polls[0], people[polls[0].contest_id][-2:])


def _build_tallies(
    tale: Tale, poll: Poll, station: Station, candidates: Sequence[Candidate], seats: int
) -> list[Tally]:
    """The signed sheet of a box, entered twice alike."""
    in_person = round((poll.contest.listed or 0) * tale.number(78, 90) / 100)
    by_proxy, returned = tale.number(8, 30), in_person
    shares = [VOTE_SHARES[0] + 0.02 * at for at in range(seats)][::-1]
    shares += [NEAR_MISS_SHARE if seats < poll.seats else VOTE_SHARES[1], VOTE_SHARES[1]][
        : len(candidates) - seats
    ]
    votes = {
        str(candidate.pk): [round(returned * share), round(returned * 0.02), 0]
        for candidate, share in zip(candidates, shares, strict=True)
    }
    return [
        Tally(
            poll=poll,
            station=station,
            entry=entry,
            in_person=in_person,
            by_proxy=by_proxy,
            returned=returned,
            void=tale.number(3, 3),
            votes=votes,
            signed_by=station.scrutineers,
            typed_by=tale.by.name,
        )
        for entry in (1, 2)
    ]


def _add_further_round(tale: Tale, first: Poll, candidates: Sequence[Candidate]) -> None:
    poll = Poll(
        contest=first.contest,
        number=2,
        round=Round.FURTHER,
        held_on=first.held_on + timedelta(days=5),
        seats=1,
    )
    save(row=poll, township=tale.town.pk, by=tale.by)
    _link(
        tale,
        Poll.candidates.through,
        [{"poll": poll, "candidate": candidate} for candidate in candidates],
    )

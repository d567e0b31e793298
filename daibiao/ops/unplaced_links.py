"""Put the links and scopes that earlier releases stored beside a paper on their nodes."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from daibiao.papers.reports.checking.linking import with_links
from daibiao.papers.reports.checking.reading import read_paper
from daibiao.papers.reports.drafts.tree import dump_document
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.links import Link, LinkAuthor, Operand
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import document_of


def place_stored_links() -> None:
    """Finish what migration `reports.0046` began. A link whose sentence is gone goes too."""
    papers = Report.with_deleted.filter(document__has_key="attrs")
    for report in [*papers.select_related("township", "county")]:
        document, stored = document_of(report), report.document["attrs"]
        reader = read_paper(document.draft, ReportFacts(ReportScope.of_report(report)))
        scopes = {
            sentence.paragraph: stored["scopes"][key]
            for sentence, key in reader.sentence_keys.items()
            if key in stored["scopes"]
        }
        linked = with_links(document, read_links(stored["links"]), reader.period.book.facts)
        papers.filter(pk=report.pk).update(document=dump_document(replace(linked, scopes=scopes)))


def read_links(stored: Mapping[str, Any]) -> dict[str, Link]:
    """Return the links of an earlier release's paper, by the keys of their values."""
    return {
        key: Link(LinkAuthor(linker), tuple(Operand(*one) for one in operands), formula, *flags)
        for key, (linker, operands, formula, *flags) in stored.items()
    }

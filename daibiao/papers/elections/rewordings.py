"""Replace the paragraphs of a generated election document by the user's own wording."""

from collections.abc import Iterator, Mapping
from dataclasses import replace

from daibiao.papers.elections.template import BuiltPaper, PaperContext, PaperTemplate
from daibiao.text.documents.paper import Block, Kind, Paper, line


def build_paper(template: PaperTemplate, context: PaperContext) -> BuiltPaper:
    """Build a notice or form from the current records, with its rewordings applied."""
    paper = template.make(context)
    changed = context.records.rewritten.get(template.code)
    return apply_rewordings(paper, changed) if changed and isinstance(paper, Paper) else paper


def apply_rewordings(paper: Paper, changed: Mapping[str, str]) -> Paper:
    blocks = tuple(
        new_block for block in paper.blocks for new_block in _reword_block(block, changed)
    )
    return replace(paper, blocks=blocks)


def _reword_block(block: Block, changed: Mapping[str, str]) -> Iterator[Block]:
    """Yield a block per line of the replacement; an empty replacement drops the paragraph."""
    if block.kind is Kind.TABLE or block.text not in changed:
        yield block
        return
    for text in changed[block.text].splitlines():
        if text.strip():
            yield replace(block, runs=line(text.strip()), tail=())


def list_editable_paragraphs(paper: Paper) -> list[str]:
    """Return the texts that can be reworded. Tables cannot: they come from the registers."""
    return list(dict.fromkeys(b.text for b in paper.blocks if b.kind is not Kind.TABLE and b.text))


def find_stale_rewordings(paper: Paper, changed: Mapping[str, str]) -> list[str]:
    """Return the rewordings whose original paragraph is no longer in the generated `paper`."""
    current = list_editable_paragraphs(paper)
    return [after or before for before, after in changed.items() if before not in current]

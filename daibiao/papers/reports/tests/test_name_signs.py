"""Which of the tagger's guesses are proposed as ordinary words or places."""

import pytest

from daibiao.papers.reports.writing.stories.name_signs import reads_as_a_word


@pytest.mark.parametrize(
    ("marked", "probability", "is_word"),
    [
        ("走访过[程中]发现", 0.1, True),
        ("走访过[程中]家", 0.1, False),
        ("看望了[程中]", 0.1, False),
        ("大家[高兴地]鼓掌", 0.3, True),
        ("看望了[高兴地]", 0.9, False),
        ("到柳林河、[徐沛河]巡查", 0.9, True),
        ("看望了李桂芳、[徐沛河]", 0.9, False),
    ],
)
def test_a_word_or_a_person(marked: str, probability: float, *, is_word: bool) -> None:
    text, span = marked.replace("[", "").replace("]", ""), (marked.find("["), marked.find("]") - 1)
    assert reads_as_a_word(text, span, probability) is is_word

"""The features that the shipped weights were fitted to. A change here needs a new training."""

from zlib import crc32

import pytest

from daibiao.figures.label_classifier import FIRST_IN_PARAGRAPH, extract_features


def key(name: str) -> int:
    return crc32(name.encode())


def zone(name: str, grams: str, weight: float = 1) -> dict[str, float]:
    return {f"{name}:{gram}": weight / len(grams.split()) ** 0.25 for gram in grams.split()}


def test_every_feature_of_a_short_sentence() -> None:
    expected = {
        "bias": 1,
        "unit:件": 1,
        "unit and next:件的": 0.7,
        "previous:opinions.received": 0.8,
        "previous register:opinions": 1,
        **zone("adjacent", "办 结 办结"),
        **zone("left", "办 结 办结"),
        **zone("right", "的"),
        **zone("either side", "办结 结| |的 的| 办结| 结|的 |的| 的|的"),
        **zone("clause", "办结 结| |件 件的 办结| 结|件 |件的"),
        **zone("sentence", "▯% %， ，办 办结", 0.8),
        **zone("paragraph", "好。 。▯ ▯% %， ，办 办结 结件 件的 的，", 0.6),
        **zone("title", "0月", 0.5),
    }
    features = extract_features("好。9.5％，办结", "余件的，", "3月", "opinions.received")
    assert features == pytest.approx({key(name): value for name, value in expected.items()})


@pytest.mark.parametrize(
    ("feature", "reach"),
    [
        ("adjacent:远", 4),
        ("left:远", 14),
        ("clause:远字", 14),
        ("sentence:远字", 60),
        ("paragraph:远字", 150),
    ],
)
def test_how_far_back_a_zone_reaches(feature: str, reach: int) -> None:
    within, beyond = (extract_features("远" + "字" * n, "", "", "") for n in (reach - 1, reach))
    assert (key(feature) in within, key(feature) in beyond) == (True, False)


@pytest.mark.parametrize(
    ("feature", "reach"), [("right:远", 8), ("clause:字远", 12), ("paragraph:字远", 40)]
)
def test_how_far_ahead_a_zone_reaches(feature: str, reach: int) -> None:
    within, beyond = (extract_features("", "字" * n + "远", "", "") for n in (reach - 1, reach))
    assert (key(feature) in within, key(feature) in beyond) == (True, False)


def test_a_paragraphs_first_number_has_the_mark_that_was_trained() -> None:
    assert key("previous:^") in extract_features("", "", "", FIRST_IN_PARAGRAPH)

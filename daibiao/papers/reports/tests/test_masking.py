from daibiao.papers.reports.drafts.draft import Chip, Draft, Paragraph
from daibiao.papers.reports.export.masking import mask_draft

NAMES = ("青山镇", "云川县", "柳湾村", "马小云", "王平")


def copy(*pieces: str | Chip, kind: str = "body") -> str:
    return mask_draft(Draft((Paragraph(kind, pieces),)), NAMES).text


def test_names_and_numbers_become_blanks_and_the_words_stay() -> None:
    copied = copy(
        "马小云到柳湾村走访", Chip("visits.household_visits", "862"), "户次，王平同去三次。"
    )
    assert copied == "XXX到XX村走访XX户次，XX同去XX次。"
    assert copy("云川县青山镇") == "XX县XX镇"


def test_years_headings_and_laws_stay() -> None:
    for words in ("2025年，", "一、党委重视", "（二）依法监督。", "按照代表法第五十一条办理。"):
        assert copy(words) == words


def test_no_number_of_the_registers_is_left_in_a_copy() -> None:
    chips = [Chip("training.sessions", "14"), Chip("funds.spent", "2.5", "万")]
    assert copy("培训", chips[0], "场次，支出", chips[1], "万元。") == "培训XX场次，支出XX万元。"
    assert mask_draft(Draft((Paragraph("body", tuple(chips)),)), NAMES).chips == ()


def test_a_town_without_names_is_masked_too() -> None:
    assert mask_draft(Draft((Paragraph("body", ("培训14场次。",)),)), ()).text == "培训XX场次。"

"""An office's own codes, learnt from one workbook and applied to the others."""

from daibiao.office.parsing.codes import CodeTables


def test_a_code_with_a_letter_is_known_under_any_heading() -> None:
    codes = CodeTables()
    codes.learn("代表码", "姓名", {"D01": "李椿"})
    codes.learn("村码", "村", {"01": "松坪村"})
    assert codes.by_heading == {"代表码": {"D01": "李椿"}, "村码": {"01": "松坪村"}}
    assert codes.titles == {"代表码": "姓名", "村码": "村"}
    assert codes.anywhere == {"D01": "李椿"}


def test_the_first_meaning_of_a_code_wins() -> None:
    codes = CodeTables()
    codes.learn("村码", "村", {"01": "松坪村"})
    codes.learn("村码", "所在村", {"01": "槐崖村", "02": "上滩村"})
    assert codes.by_heading["村码"] == {"01": "松坪村", "02": "上滩村"}
    assert codes.titles["村码"] == "村"


def test_namesakes_are_qualified_by_village_name() -> None:
    codes = CodeTables()
    codes.learn("代表码", "姓名", {"D01": "李椿", "D03": "李椿"})
    codes.learn("代表码", "姓名", {"D01": "李椿（01）", "D03": "李椿（02）"})
    codes.learn("村码", "村", {"01": "松坪村", "02": "槐崖村"})
    codes.qualify_namesakes()
    names = {"D01": "李椿（松坪村）", "D03": "李椿（槐崖村）"}
    assert codes.by_heading["代表码"] == names
    assert codes.anywhere == names

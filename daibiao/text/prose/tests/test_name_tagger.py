"""The tagger finds names without a sign beside them, and refuses to work without its weights."""

from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

from daibiao.text.prose.name_tagger import names
from daibiao.text.prose.name_tagger.names import TaggerUnavailable, find_names, load_weights
from daibiao.text.prose.name_tagger.network import find_persons


@pytest.mark.parametrize(
    ("text", "found"),
    [
        ("会上陈国庆就路灯问题提问。", ["陈国庆"]),
        ("代表协调李桂芳领到了补贴。\n当天郑有福拿回了工钱。", ["李桂芳", "郑有福"]),
        ("包工头胡三喜当场付清。", ["胡三喜"]),
        ("代表们来到东坡村覃玉兰家中看望。", ["覃玉兰"]),
        ("靳满仓户危房情况", ["靳满仓"]),
        ("扎西次仁和欧阳建华参加了座谈。", ["扎西次仁", "欧阳建华"]),
        ("镇人大主席郑伟表示，要办好代表建议。", ["郑伟"]),
        ("县人大常委会主任魏岳林参加调研。", ["魏岳林"]),
        ("“路修好了。”董\u3000明高兴地说。", ["董\u3000明"]),
        ("参加座谈的有：赵\u3000学、张  军、刘凤 山等。", ["赵\u3000学", "张  军", "刘凤 山"]),
        ("通讯员 王伟 李强", ["王伟", "李强"]),
        ("村民韩德才说好。", ["韩德才"]),
        ("代表们看望了低保户向春梅。", ["向春梅"]),
        ("并为尚兴中户申请了危房改造。", ["尚兴中"]),
        ("落户在罗学名家。", ["罗学名"]),
        ("走进人大代表王建国创办的果蔬合作社。", ["王建国"]),
        ("灌渠淤堵已清理", []),
        ("反映有人收了修路钱", []),
        ("组织8名代表在赵坪村开展助农活动。", []),
        ("带头修路的路建军说好。", ["路建军"]),
        ("石桥村漫水桥改建", []),
        ("代表上门调解 邻里握手言和", []),
        ("路灯坏了，高处没水，群众都表示满意", []),
        ("主路已经白改黑。", []),
        ("\u2003\u2003过去一年，我们坚持依法履职。", []),
        ("", []),
        (" \n。。！😀\x00", []),
    ],
)
def test_names_are_found_where_they_stand(text: str, found: list[str]) -> None:
    assert [text[start:end] for start, end in find_names(text)] == found


def test_the_probabilities_of_overlapping_names_add_up_to_at_most_one() -> None:
    sentence = "代表们先后到罗家湾、陈家冲查看，村民王秀兰说好。"
    persons = [*find_persons(sentence, load_weights(), 1e-6)]
    sums = [sum(p for a, b, p in persons if a <= at < b) for at in range(len(sentence))]
    assert max(sums) == pytest.approx(1, abs=0.02)
    assert max(sums) <= 1 + 1e-9


@pytest.mark.slow
def test_a_sentence_without_an_end_does_not_overflow() -> None:
    text = "代表们查看了道路，" * 400 + "村民王秀兰说好"
    assert [text[start:end] for start, end in find_names(text)] == ["王秀兰"]


@pytest.fixture
def weights_file(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Path]:
    copy = tmp_path / "lac.zip"
    copy.write_bytes(names.WEIGHTS_FILE.read_bytes())
    monkeypatch.setattr(names, "WEIGHTS_FILE", copy)
    names._stored_weights.cache_clear()
    yield copy
    names._stored_weights.cache_clear()


def flip_a_bit(path: Path) -> None:
    content = bytearray(path.read_bytes())
    content[len(content) // 2] ^= 1
    path.write_bytes(content)


@pytest.mark.parametrize(
    "damage",
    [Path.unlink, flip_a_bit, lambda path: path.write_bytes(path.read_bytes()[:-5000])],
    ids=["missing", "one bit", "cut short"],
)
def test_damaged_weights_are_refused(weights_file: Path, damage: Callable[[Path], None]) -> None:
    damage(weights_file)
    with pytest.raises(TaggerUnavailable, match="丢失或损坏"):
        [*find_names("这句话没有在别处出现过。")]

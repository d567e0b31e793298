"""What `daibiao proofread` prints."""

from pathlib import Path

import pytest

from daibiao.ops import cli


@pytest.mark.parametrize(
    ("text", "options", "code", "printed"),
    [
        ("发放务工补贴。", [], 1, "有 1 条提示"),
        ("发放务工补贴。", ["--hints"], 1, "误工补贴"),
        ("布署工作。", ["--ignore", "w101", "--ignore", "C103"], 0, "未安装错别字数据"),
        ("布署工作。", ["--accept", "布署"], 0, "没有发现问题"),
        ("布署工作。", ["--ignore", "Z999"], 1, "没有这条规则：Z999"),
        ("布署工作。", ["--ignore", "S106", "--ignore", "W101"], 0, "没有这条规则：S106"),
        ("<html><p>部署工作。<img src=a>", [], 0, "没有校对：图片1张\n读到的部分没有发现问题"),
    ],
)
def test_output(
    tmp_path: Path,
    capsys: pytest.CaptureFixture[str],
    *,
    text: str,
    options: list[str],
    code: int,
    printed: str,
) -> None:
    (tmp_path / "paper").write_text(text, "utf-8")
    assert cli.main(["proofread", str(tmp_path / "paper"), *options]) == code
    assert printed in "".join(capsys.readouterr())

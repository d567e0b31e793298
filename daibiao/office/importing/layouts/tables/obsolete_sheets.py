"""Recognise sheets whose title or name says that they are no longer in use."""

import re

OUT_OF_USE = "表名写明已停用或供存档，不是现行的台账，没有读入"
_OBSOLETE = re.compile(
    r"[（(【\[][^（）()【】\[\]]*(?:停用|停止使用|存档|归档|已届满|届满|作废|废止|不再使用|已失效)[^（）()【】\[\]]*[）)】\]]"
    r"|[-—_ ](?:停用|作废)$|^(?:停用|作废|已停用)|^上一?届代表"
)


def obsolete_skip_reason(*names: str) -> str:
    """Return the reason to skip a sheet with this title or tab, or ""."""
    return OUT_OF_USE if any(_OBSOLETE.search(name.strip()) for name in names) else ""

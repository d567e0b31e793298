"""The converted file, opened: pieces and network together."""

from __future__ import annotations

import json
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from zipfile import BadZipFile

import numpy as np

from daibiao.lib.refusal import Refused
from daibiao.proofreading.second_look.making import SCALE
from daibiao.proofreading.second_look.network import Network
from daibiao.proofreading.second_look.pieces import Pieces

DAMAGED = "{path} 不是转换好的语言模型，或者没有复制完整。请重新安装。"
_AT_ONCE = 1500  # pieces that are read in one go, so that memory stays small
_NEARLY = 1.25  # rows of nearly one length are read together


@dataclass(frozen=True)
class Model:
    pieces: Pieces
    network: Network

    def read(self, rows: Sequence[Sequence[int]]) -> list[Any]:
        """What the network makes of each row, in the order of the rows."""
        found: list[Any] = [None] * len(rows)
        for together in _batches(rows):
            states = self.network.read([rows[at] for at in together])
            for at, mine in zip(together, states, strict=True):
                found[at] = mine[: len(rows[at])]
        return found


def opened(path: Path) -> Model:
    """Raises Refused where the file is no model."""
    try:
        with path.open("rb") as stream, np.load(stream, allow_pickle=False) as stored:
            words, likelihoods = json.loads(stored["words"].tobytes())
            names = [name for name in stored.files if name != "words" and SCALE not in name]
            weights = {name: _exact(stored, name) for name in names}
    except (OSError, ValueError, KeyError, EOFError, BadZipFile) as error:
        raise Refused(DAMAGED.format(path=path)) from error
    layers = sum(name.endswith(".up") for name in names)
    return Model(Pieces(tuple(words), tuple(likelihoods)), Network(weights, layers))


def _exact(stored: Any, name: str) -> Any:
    numbers = stored[name].astype(np.float32)
    if f"{name}{SCALE}" in stored.files:
        numbers *= stored[f"{name}{SCALE}"]
    return numbers


def _batches(rows: Sequence[Sequence[int]]) -> list[list[int]]:
    """Rows of nearly one length together."""
    batches: list[list[int]] = []
    for at in sorted(range(len(rows)), key=lambda at: len(rows[at])):
        length, last = len(rows[at]), batches[-1] if batches else []
        is_near = last and length <= len(rows[last[0]]) * _NEARLY
        if is_near and length * (len(last) + 1) <= _AT_ONCE:
            last.append(at)
        else:
            batches.append([at])
    return batches

"""`daibiao serve --init`: what `daibiao init` does and then the server, in one process."""

from __future__ import annotations

import argparse

from daibiao.ops.commands import init, serve


def add_arguments(parser: argparse.ArgumentParser) -> None:
    serve.add_arguments(parser)


def run(args: argparse.Namespace) -> int:
    init.run(args)
    return serve.run(args)

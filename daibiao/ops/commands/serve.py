"""`daibiao serve`: the production server of one machine."""

import argparse
import errno
import multiprocessing
import os
import socket
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from django.conf import settings
from django.db import connections
from granian.constants import Interfaces
from granian.log import LogLevels
from granian.server import Server

from daibiao.configuration import LOOPBACK, Configuration
from daibiao.lib.refusal import Refused
from daibiao.ops import network, preparation
from daibiao.ops.integrity import require_intact
from daibiao.ops.one_time_urls import OneTimePage, is_empty, issue_url
from daibiao.ops.output import print_line, progress
from daibiao.ops.pending_tasks import has_pending_work
from daibiao.ops.preparation import Preparation
from daibiao.ops.server_process import (
    call_when_ready,
    clear_own_record,
    record_server,
    watch_stop_request,
)
from daibiao.ops.worker_supervisor import WorkerSupervisor

THREADS = 4
OFFICE_PC_THREADS = 8
HANDOVER_SECONDS = 15  # a page process serves on for this long while its successor loads
LAST_PORT = 65535
GRACE_SECONDS = 15  # what has been accepted may take this long after SIGTERM; then it is cut
PORT_RELEASE_SECONDS = 3  # seconds
WILDCARD_HOSTS = ("0.0.0.0", "::")  # noqa: S104 - compared with, not bound to

# on Windows SO_REUSEADDR takes even a port that somebody serves at
EXCLUSIVE_BIND: int = getattr(socket, "SO_EXCLUSIVEADDRUSE", 0)

HINTS = {
    errno.EADDRINUSE: "已经有程序在用。请先停掉它，或者用 --port 换一个端口",
    errno.EACCES: "1024 以下的端口要管理员权限。请用 --port 换一个大的端口",
    errno.EADDRNOTAVAIL: "本机没有这个地址。请用 --host 写本机的 IP，或者 0.0.0.0",
    socket.EAI_NONAME: "找不到这个主机名。请用 --host 写本机的 IP，或者 0.0.0.0",
}


class PortTaken(Refused):
    """The address cannot be served at."""


class _StoreHost(argparse.Action):
    """Also notes that the host was named, since its default may be the saved choice."""

    def __call__(self, _parser: Any, args: argparse.Namespace, host: Any, *_: Any) -> None:
        args.host, args.names_host = host, True


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument(
        "--host",
        action=_StoreHost,
        default="127.0.0.1",
        metavar="地址",
        help="默认 127.0.0.1，只有本机能用",
    )
    parser.add_argument("--port", default=8000, type=port, metavar="端口", help="默认 8000")
    parser.add_argument("--init", action="store_true", help="先做 daibiao init 做的事，再提供服务")
    parser.set_defaults(names_host=False)
    parser.set_defaults(**vars(network.load_setting().listener))  # the choice saved in the browser


def run(args: argparse.Namespace) -> int:
    require_intact()
    with reserve_port(args.host, args.port):
        _run_at_reserved_port(args)
    progress("已停止。")
    return 0


def _run_at_reserved_port(args: argparse.Namespace) -> None:
    allow_host(args.host)
    wanted = Preparation(args.init, args.host if args.names_host else network.LOOPBACK_HOST)
    if preparation.is_ordinary_start():
        preparation.hand_to_page_process(wanted)
    else:
        preparation.prepare(wanted)
    network.record_listener(args.host, args.port)
    os.environ["DAIBIAO_COLLECTED"] = "1"
    connections.close_all()
    _serve(args.host, args.port)
    preparation.require_prepared()


def _serve(host: str, number: int) -> None:
    """Run the page processes and the task worker, until a signal or a request stops them."""
    configuration: Configuration = settings.CONFIGURATION
    # a forked worker would keep the settings that this process has read already
    multiprocessing.set_start_method("spawn", force=True)
    server = Server(
        "daibiao.wsgi:application",
        address=host,
        port=number,
        interface=Interfaces.WSGI,
        workers=configuration.workers,
        blocking_threads=OFFICE_PC_THREADS if configuration.is_office_pc else THREADS,
        respawn_interval=HANDOVER_SECONDS,
        workers_kill_timeout=GRACE_SECONDS,
        respawn_failed_workers=True,
        websockets=False,
        log_level=LogLevels.error,  # its warnings are advice on tuning, in English
    )
    where = address(host, number)
    supervisor = WorkerSupervisor(
        has_pending_work if configuration.is_office_pc else lambda _: True
    )

    has_served = threading.Event()

    def begin() -> None:
        has_served.set()
        preparation.take_back()
        supervisor.start()  # only now, so that it does not slow the first page
        announce(where)

    server.on_startup(lambda: call_when_ready(where, begin))
    watch_stop_request(server.signal_handler_interrupt)
    try:
        server.serve()
    finally:
        supervisor.end()
        if has_served.is_set():
            _finish()


def _finish() -> None:
    """Bring the second copy up to date; `daibiao open --stop` waits until the record is gone."""
    try:
        if preparation.is_outdated():
            return
        preparation.set_up_django()
        from daibiao.ops.backup import second_copy  # noqa: PLC0415 - it imports models
        from daibiao.ops.identity import refresh_folder_name  # noqa: PLC0415

        if problem := second_copy.synchronize().problem:
            progress(f"第二份备份没有存成：{problem}")
        refresh_folder_name()
    finally:
        connections.close_all()
        clear_own_record()


def announce(url: str) -> None:
    """Record and print the address, and the setup link of an empty installation."""
    setup_path = issue_url(OneTimePage.BEGIN) if is_empty() else ""
    record_server(url)  # after the code exists, because `daibiao open` then reads it
    print_line(f"正在运行：{url}（按 Ctrl-C 停止）")
    if setup_path:
        print_line(f"第一次使用，请打开：{url}{setup_path}")


def port(text: str) -> int:
    if text.isdecimal() and 1 <= int(text) <= LAST_PORT:
        return int(text)
    raise argparse.ArgumentTypeError(f"端口要写 1 到 {LAST_PORT} 之间的整数，“{text}”不是")


@contextmanager
def reserve_port(host: str, number: int) -> Iterator[None]:
    """Keep other installations off the port for the block. Raises PortTaken.

    The server's workers share their TCP port (SO_REUSEPORT), so a second server could join them.
    The UDP port of the same number serves as the lock: it has the same rules on addresses, holds
    for all users of the machine, and ends with the process. Nothing is read from it.
    """
    require_free_port(host, number)
    with socket.socket(_family_of(host), socket.SOCK_DGRAM) as lock:
        try:
            lock.bind((host, number))
        except OSError as error:
            raise _port_taken(host, number, error) from error
        yield


def require_free_port(host: str, number: int) -> None:
    """Raise PortTaken if binding fails, where the server would only print tracebacks.

    Retries briefly, because the workers of a killed server hold the port for a moment.
    """
    deadline = time.monotonic() + PORT_RELEASE_SECONDS
    while (error := describe_bind_error(host, number)) and time.monotonic() < deadline:
        if error.errno != errno.EADDRINUSE:
            break
        time.sleep(0.1)
    if error:
        raise _port_taken(host, number, error) from error


def _port_taken(host: str, number: int, error: OSError) -> PortTaken:
    hint = HINTS.get(error.errno or 0, f"{error.strerror}。请换一个地址或端口")
    return PortTaken(f"不能在 {host} 的端口 {number} 提供服务：{hint}。")


def _family_of(host: str) -> socket.AddressFamily:
    return socket.AF_INET6 if ":" in host else socket.AF_INET


def describe_bind_error(host: str, number: int) -> OSError | None:
    try:
        with socket.socket(_family_of(host)) as probe:
            probe.setsockopt(socket.SOL_SOCKET, EXCLUSIVE_BIND or socket.SO_REUSEADDR, 1)
            probe.bind((host, number))
    except OSError as error:
        return error
    return None


def allow_host(host: str) -> None:
    """The address that is served is an allowed host; the workers read it from the environment."""
    configuration: Configuration = settings.CONFIGURATION
    named = configuration.allowed_hosts
    if host in WILDCARD_HOSTS:
        if set(named) <= set(LOOPBACK) and not network.load_setting().address:
            progress(
                "提示：别的电脑和手机还打不开。请把它们用的网址写进 DAIBIAO_ADDRESS，如 http://192.168.1.8:8000。"
            )
        return
    shown = f"[{host}]" if ":" in host else host
    os.environ["DAIBIAO_ALLOWED_HOSTS"] = ",".join(dict.fromkeys((*named, shown)))


def address(host: str, number: int) -> str:
    shown = "127.0.0.1" if host in WILDCARD_HOSTS else f"[{host}]" if ":" in host else host
    return f"http://{shown}:{number}"

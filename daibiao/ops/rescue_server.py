"""A minimal web server that offers to restore a backup when the database is damaged."""

from __future__ import annotations

import secrets
import threading
from collections.abc import Callable
from functools import partial
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from socketserver import TCPServer

from django.db import connections
from django.template import Context, Engine

from daibiao.ops.backup import recovery
from daibiao.ops.error_messages import describe_error
from daibiao.ops.network import LOOPBACK_HOST

WAIT_SECONDS = 3600
TEMPLATE = Path(__file__).with_name("rescue.html")
Repair = Callable[[Callable[[], Path]], tuple[Path | None, str]]


class RescueServer(ThreadingHTTPServer):
    """Listens on loopback under a secret path, which only the icon's user learns."""

    def __init__(self, repair: Repair) -> None:
        super().__init__((LOOPBACK_HOST, 0), RescueHandler)
        self.repair = repair
        self.secret_path = f"/{secrets.token_urlsafe(16)}/"
        self.candidate: recovery.BackupCandidate | None = None
        self.result: dict[str, object] = {}
        self.lock = threading.Lock()
        self.finished = threading.Event()

    def server_bind(self) -> None:
        TCPServer.server_bind(self)  # HTTPServer would look up the computer's name, which can fail

    def page(self, *, confirmed: bool) -> bytes:
        """Return the offer, or carry it out; a second press gets the result of the first."""
        problem = ""
        with self.lock:
            try:
                if confirmed and not self.result:
                    damaged_folder, address = self.repair(
                        partial(recovery.replace_damaged, self.candidate)
                    )
                    self.result = {"aside": damaged_folder, "address": address}
                elif not self.result:
                    self.candidate = recovery.newest_valid_backup()
            except Exception as error:  # noqa: BLE001 - this page is the only place to say it
                problem = describe_error(error)
            finally:
                connections.close_all()
        context = Context({"backup": self.candidate, "problem": problem, **self.result})
        return Engine().from_string(TEMPLATE.read_text(encoding="utf-8")).render(context).encode()


class RescueHandler(BaseHTTPRequestHandler):
    server: RescueServer

    def do_GET(self) -> None:
        if not secrets.compare_digest(self.path.encode(), self.server.secret_path.encode()):
            self.send_error(HTTPStatus.NOT_FOUND)
            return
        body = self.server.page(confirmed=self.command == "POST")
        try:
            self.send_response(HTTPStatus.OK)
            self.send_header("Content-Type", "text/html; charset=utf-8")
            self.send_header("Content-Length", str(len(body)))
            self.send_header("Cache-Control", "no-store")
            self.end_headers()
            self.wfile.write(body)
        finally:
            if self.server.result:
                self.server.finished.set()

    def do_POST(self) -> None:
        self.do_GET()

    def log_message(self, *_: object, **__: object) -> None:
        """Log nothing: the path is a secret, and on Windows there is no console."""


def offer_restore(show: Callable[[str], None], repair: Repair) -> bool:
    """Pass the offer's URL to `show` and wait; return whether it was accepted and carried out.

    `repair` runs the given restore while no server does, and returns the folder with the damaged
    files and the URL at which to go on.
    """
    with RescueServer(repair) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        show(f"http://{LOOPBACK_HOST}:{server.server_address[1]}{server.secret_path}")
        server.finished.wait(WAIT_SECONDS)
        server.shutdown()
        with server.lock:  # a repair begun at the last moment is finished
            return bool(server.result)

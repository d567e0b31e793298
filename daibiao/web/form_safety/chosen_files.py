"""Keep the files of a form that comes back, since a browser empties its file fields.

They lie beside the forms' answers for a day, encrypted under a token that only the page holds. A
tick behind the field carries the token. Choosing anew replaces what was kept.
"""

import json
import re
import secrets
from collections.abc import Iterator, Sequence
from contextlib import suppress
from hashlib import sha256
from pathlib import Path

from django.conf import settings
from django.contrib import messages
from django.core.files.uploadedfile import SimpleUploadedFile, UploadedFile
from django.http import HttpRequest
from django.utils.crypto import salted_hmac
from django.utils.html import format_html

from daibiao.lib.encryption import DecryptionFailed, Key
from daibiao.web.form_safety.html_forms import HtmlForm, splice
from daibiao.web.form_safety.versions import SALT

PREFIX = "_chosen."
IS_READ = "daibiao.chosen_files"  # a key of request.META
MAX_BYTES = 50_000_000  # of one field
MAX_STORED_BYTES = 500_000_000  # of all forms, since any visitor can send one
EXPIRED = "上次选的文件已经过期，没有上传，请重新选择。"
# A field keeps nothing if its own file was refused, or if its view keeps it.
_FILE_FIELD = re.compile(
    r'<input(?![^>]*\s(?:aria-invalid="true"|data-kept-by-view))(?=[^>]*\stype="file")'
    r'[^>]*\sname="([^"]+)"'
)
_REQUIRED = re.compile(r'\srequired(?:="[^"]*")?(?=[\s>])')
Files = Sequence[UploadedFile]  # type: ignore[type-arg]


class _KeptFiles:
    """The files of one field, valid only for the user who sent them."""

    def __init__(self, token: str, user: object) -> None:
        secret = salted_hmac(f"{SALT}.files", f"{user}:{token}", algorithm="sha256").digest()
        self._key = Key(secret)
        self._folder: Path = settings.CONFIGURATION.sent_forms
        self._file = self._folder / f"{sha256(secret).hexdigest()}.files"

    def store(self, files: Files) -> bool:
        """Return whether there was room for them."""
        with suppress(OSError, ValueError):  # a full disk; a file that its view has closed
            size = sum(file.size or 0 for file in files)
            stored = sum(one.stat().st_size for one in self._folder.glob("*.files"))
            if size <= MAX_BYTES and stored + size <= MAX_STORED_BYTES:
                contents = [b"".join(file.chunks()) for file in files]
                header = [(file.name, len(one)) for file, one in zip(files, contents, strict=True)]
                body = b"".join([json.dumps(header).encode(), b"\n", *contents])
                self._folder.mkdir(mode=0o700, parents=True, exist_ok=True)
                self._file.write_bytes(self._key.seal(body))
                return True
        return False

    def load(self) -> list[SimpleUploadedFile]:
        """Return the files; none if they have expired."""
        try:
            header, _, body = self._key.open(self._file.read_bytes()).partition(b"\n")
        except OSError, DecryptionFailed:
            return []
        files, at = [], 0
        for name, size in json.loads(header):
            files.append(SimpleUploadedFile(name, body[at : at + size]))
            at += size
        return files


def restore_files(request: HttpRequest) -> None:
    """Put the ticked files of an earlier send into `request.FILES`. This reads the body."""
    request.META[IS_READ] = True
    ticks = [name for name in request.POST if name.startswith(PREFIX)]
    if not ticks:
        return
    sent = request.POST.copy()
    for tick in ticks:
        token, field = sent.pop(tick)[-1], tick.removeprefix(PREFIX)
        if field in request.FILES:
            continue
        if files := _KeptFiles(str(token), request.user.pk).load():
            request.FILES.setlist(field, [*files])
        else:
            messages.warning(request, EXPIRED)
    request.POST = sent  # type: ignore[assignment]  # the stubs want an immutable one


def has_files(request: HttpRequest) -> bool:
    """Whether files came; a body that was refused unread stays so."""
    return IS_READ in request.META and bool(request.FILES)


def offer_files_again(request: HttpRequest, page: str, forms: Sequence[HtmlForm]) -> str:
    """Return the page of a refused form with a tick for the files of each of its fields."""
    own = [form for form in forms if form.action == request.path]
    return splice(page, sorted(_edits(request, page, own)))


def _edits(
    request: HttpRequest, page: str, forms: Sequence[HtmlForm]
) -> Iterator[tuple[int, int, str]]:
    waiting = set(request.FILES)
    for form, control in ((one, control) for one in forms for control in one.controls):
        field = _FILE_FIELD.match(control[0])
        if field is None or field[1] not in waiting:
            continue
        waiting.remove(field[1])
        files, token = request.FILES.getlist(field[1]), secrets.token_urlsafe(16)
        names = "、".join(file.name or "" for file in files)
        start, end = control.span()
        is_in_label = page.rfind("<label", 0, start) > page.rfind("</label>", 0, start)
        at = form.tag_end if is_in_label else end  # a label holds one control
        if _KeptFiles(token, request.user.pk).store(files):
            tick = format_html(
                '<label class="tick-line sm"><input class="form-check-input" type="checkbox"'
                ' name="{}" value="{}" checked> 已选：{}（再选就换掉）</label>',
                PREFIX + field[1],
                token,
                names,
            )
            yield start, end, _REQUIRED.sub("", control[0])
            yield at, at, tick
        else:
            yield at, at, format_html('<span class="err">没能保留，请重新选择：{}</span>', names)

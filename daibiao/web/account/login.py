"""Login and logout views: by password, second factor, or the code on a deputy's printed slip."""

from dataclasses import dataclass, replace
from http import HTTPStatus
from time import time

from django.contrib import messages
from django.contrib.auth import authenticate, login, logout
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils import timezone
from django.utils.cache import add_never_cache_headers
from django.utils.crypto import constant_time_compare
from django.utils.http import url_has_allowed_host_and_scheme
from django.views.decorators.cache import never_cache
from django.views.decorators.debug import sensitive_post_parameters
from django.views.decorators.http import require_http_methods, require_POST

from daibiao.core.people import factors
from daibiao.core.people.account_permissions import still_manages
from daibiao.core.people.actions import use_code
from daibiao.core.people.entry_codes import was_used_by
from daibiao.core.people.lockout import (
    is_slowed,
    locked_until,
    may_try_codes,
    record_wrong_code,
    tries_left,
)
from daibiao.core.people.logins import login_before, record_failure, record_login, record_logout
from daibiao.core.people.models import Login, User
from daibiao.demo.accounts import PASSWORD
from daibiao.lib.date_text import format_day
from daibiao.records.submissions.rules import format_code, normalize_code
from daibiao.web import saved_input
from daibiao.web.account import sessions
from daibiao.web.account.client_ip import client_address
from daibiao.web.account.demo_logins import (
    ONLY_HERE,
    accepts_published_password,
    find_demo_logins,
    pressed_credentials,
)
from daibiao.web.account.forms import (
    LoginPasswordForm,
    LoginStateForm,
    SecondFactorForm,
    SlipCodeForm,
)
from daibiao.web.account.sessions import Device
from daibiao.web.form_input import cleaned_or_refused
from daibiao.web.identity import BY_CODE, BY_PUBLISHED_PASSWORD, start_page_url
from daibiao.web.saved_input import SavedInput

PENDING = "pending"  # session key of a login that awaits its second factor
PENDING_SECONDS = 5 * 60
WRONG_LOGIN = (
    "账号或密码不对，还可以再试{left}次。请检查大小写和输入法；"
    "忘了请找本乡镇人大干事或系统管理员重设。"
)
LOCKED = (
    "这个账号在这台电脑上连着输错多次密码，到{until}以前不能再试。"
    "急用请找本乡镇人大干事或系统管理员解锁、重设密码。"
)
GIVER_HAS_LEFT = "这个首次密码已失效：发给您的人已不再管理账号。请找现任人大干事或系统管理员重设。"
SLOWED = "有人从许多地方反复试这个账号的密码。请过一分钟再试，或者换到平时用的那台电脑。"
MALFORMED_LOGIN = "账号太长，或者有看不见的字符。请重新输入。"
WRONG_CODE = "口令不对。请核对手机时间，等下一组数字再试；手机不在身边，用一个恢复码。"
WAIT = "刚才输错了，请等{seconds}秒再试。"

STILL_LOGGED_IN = "这部手机现在登录的仍是{0}，记下的内容都会算作{0}的。"
WRONG_SLIP_CODE = (
    "这个登录码不对，或者已经用过、过期了。一张小条只能用一次，三天内有效。"
    "请镇人大干事再给一张，马上就好。"
)
TOO_OFTEN = "这里连着输错太多次，过一刻钟再试。急用请打电话给镇人大干事。"


# The login page, and the state carried between the steps of a login.


@dataclass(frozen=True, kw_only=True)
class LoginAttempt:
    """A login attempt: its redirect target, signed unsaved input and error messages."""

    target: str = "/"
    signed_input: str = ""
    input_too_long: bool = False  # what was typed is too long to be carried
    is_private_device: bool = False  # this computer is used by one person only
    login: str = ""
    is_malformed: bool = False  # the username is too long or has unprintable characters
    wrong: str = ""
    locked: str = ""

    @classmethod
    def from_request(cls, request: HttpRequest) -> LoginAttempt:
        form = LoginStateForm(request.POST)
        is_malformed = not form.is_valid()
        next_url = form.cleaned_data["next"] or request.GET.get("next") or "/"
        is_safe = url_has_allowed_host_and_scheme(next_url, {request.get_host()})
        return cls(
            target=next_url if is_safe else "/",
            signed_input=form.cleaned_data[saved_input.FIELD],
            is_private_device=form.cleaned_data["keep"],
            login=(form["username"].value() or "").strip(),
            is_malformed=is_malformed,
        )

    @classmethod
    def with_saved_input(cls, typed: SavedInput) -> LoginAttempt:
        signed = typed.signed
        fits = len(signed) <= saved_input.MAX_SIGNED_LENGTH
        return cls(target=typed.page, signed_input=signed if fits else "", input_too_long=not fits)

    @property
    def has_lost_files(self) -> bool:
        typed = saved_input.decode_input(self.signed_input)
        return bool(typed and typed.files)

    def with_error(self, *, wrong: str = "", locked: str = "") -> LoginAttempt:
        return replace(self, wrong=wrong, locked=locked)


def render_login_page(
    request: HttpRequest, attempt: LoginAttempt, status: int = HTTPStatus.OK
) -> HttpResponse:
    """Render the login page."""
    # Input that waits for its owner's login must not be lost to a press.
    has_presses = not attempt.signed_input and accepts_published_password(request)
    context = {"attempt": attempt, "demo": find_demo_logins() if has_presses else None}
    response = render(request, "web/login.html", context, status=status)
    add_never_cache_headers(response)  # it may carry what somebody typed
    return response


# Logging in and out.


@sensitive_post_parameters("password")
@never_cache
@require_http_methods(["GET", "POST"])
def log_in(request: HttpRequest) -> HttpResponse:
    """Check the password, subject to lockouts. A GET redirects users who are logged in."""
    attempt = LoginAttempt.from_request(request)
    if request.method == "GET":
        is_logged_in = request.user.is_authenticated
        return redirect(attempt.target) if is_logged_in else render_login_page(request, attempt)
    password = cleaned_or_refused(LoginPasswordForm(request.POST))["password"]
    if pressed := pressed_credentials(request):
        attempt, password = replace(attempt, login=pressed[0]), pressed[1]
    if attempt.is_malformed:
        return render_login_page(
            request,
            attempt.with_error(wrong=MALFORMED_LOGIN),
            status=HTTPStatus.UNPROCESSABLE_ENTITY,
        )
    is_published = password == PASSWORD
    if is_published and not accepts_published_password(request):
        return render_login_page(
            request, attempt.with_error(locked=ONLY_HERE), status=HTTPStatus.FORBIDDEN
        )
    until = locked_until(request, attempt.login)
    if until is None and is_slowed(request, attempt.login):
        return render_login_page(
            request, attempt.with_error(locked=SLOWED), status=HTTPStatus.TOO_MANY_REQUESTS
        )
    if until is None:
        user = authenticate(request, username=attempt.login, password=password)
        if isinstance(user, User):
            response = _second_step(request, user, attempt)
            if is_published:
                request.session[BY_PUBLISHED_PASSWORD] = True
            return response
        _note_failure(request, attempt.login)
        until = locked_until(request, attempt.login)
    if until is not None:
        message = LOCKED.format(until=f"{timezone.localtime(until):%H:%M}")
        return render_login_page(
            request, attempt.with_error(locked=message), status=HTTPStatus.TOO_MANY_REQUESTS
        )
    wrong = WRONG_LOGIN.format(left=tries_left(request, attempt.login))
    return render_login_page(request, attempt.with_error(wrong=wrong))


def _note_failure(request: HttpRequest, login: str) -> None:
    agent = request.headers.get("User-Agent", "")
    record_failure(login=login, address=client_address(request), agent=agent)


def _second_step(request: HttpRequest, user: User, attempt: LoginAttempt) -> HttpResponse:
    if not still_manages(user.password_giver_id, user):
        return render_login_page(
            request, attempt.with_error(locked=GIVER_HAS_LEFT), status=HTTPStatus.FORBIDDEN
        )
    if not factors.is_enabled(user):
        return _finish_login(request, user, attempt)
    request.session.cycle_key()
    request.session[PENDING] = [user.pk, user.get_session_auth_hash(), int(time())]
    return _show_code_page(request, attempt)


@sensitive_post_parameters("otp")
@never_cache
@require_http_methods(["GET", "POST"])
def verify_second_factor(request: HttpRequest) -> HttpResponse:
    """Six digits or a recovery code, within five minutes of the password."""
    attempt, user = LoginAttempt.from_request(request), _pending_user(request)
    if user is None:
        return (
            render_login_page(request, attempt) if request.method == "POST" else redirect("login")
        )
    if request.method == "GET":
        return _show_code_page(request, attempt)
    seconds = factors.seconds_until_retry(user)
    if seconds:
        return _show_code_page(request, attempt.with_error(wrong=WAIT.format(seconds=seconds)))
    if not factors.verify_code(user, cleaned_or_refused(SecondFactorForm(request.POST))["otp"]):
        _note_failure(request, user.username)
        return _show_code_page(request, attempt.with_error(wrong=WRONG_CODE))
    return _finish_login(request, user, attempt)


def _pending_user(request: HttpRequest) -> User | None:
    """Return the user awaiting a second factor; None if expired or the account has changed."""
    key, digest, at = request.session.get(PENDING) or (0, "", 0)
    if time() - at > PENDING_SECONDS:
        return None
    user = User.objects.filter(pk=key, is_active=True).first()
    same = user is not None and constant_time_compare(user.get_session_auth_hash(), digest)
    return user if same else None


def _show_code_page(request: HttpRequest, attempt: LoginAttempt) -> HttpResponse:
    response = render(request, "web/second_factor.html", {"attempt": attempt})
    add_never_cache_headers(response)
    return response


def _finish_login(request: HttpRequest, user: User, attempt: LoginAttempt) -> HttpResponse:
    device = sessions.Device.OWN if attempt.is_private_device else sessions.Device.SHARED
    return complete_login(request, user, attempt, device)


def complete_login(
    request: HttpRequest, user: User, attempt: LoginAttempt, device: sessions.Device
) -> HttpResponse:
    """Log the user in and redirect, restoring any input from before the session expired."""
    request.session.pop(PENDING, None)
    login(request, user, backend="django.contrib.auth.backends.ModelBackend")
    sessions.start_session(request, device)
    request.session.pop(BY_CODE, None)
    if device == sessions.Device.PHONE:
        request.session[BY_CODE] = True
    login_record = record_login(
        user=user,
        session=request.session.session_key or "",
        address=client_address(request),
        agent=request.headers.get("User-Agent", ""),
        by_code=device == sessions.Device.PHONE,
    )
    _report_previous_login(request, login_record)
    unsaved = saved_input.decode_input(attempt.signed_input) if attempt.signed_input else None
    target = start_page_url(request) if attempt.target == "/" else attempt.target
    response = redirect(saved_input.store_input(request, unsaved) if unsaved else target)
    saved_input.set_owner_cookie(request, response, user.pk)
    return response


def _report_previous_login(request: HttpRequest, now: Login) -> None:
    """Show the time of the previous login and the number of failures since."""
    previous = login_before(now)
    if previous is not None:
        at = timezone.localtime(previous.at)
        when = f"{format_day(at)} {at:%H:%M}"
        messages.info(request, f"您上次登录：{when}。")
    if now.failures:
        message = f"这以后有{now.failures}次输错您的密码或口令。不是您的话，请马上改密码。"
        messages.warning(request, message)


@require_POST
def restore_saved_input(request: HttpRequest) -> HttpResponse:
    """Return to a form that was opened before the last login, with its input restored."""
    unsaved = saved_input.decode_input(LoginAttempt.from_request(request).signed_input)
    if not request.user.is_authenticated or unsaved is None:
        return redirect("/")
    return redirect(saved_input.store_input(request, unsaved))


@require_POST
def log_out(request: HttpRequest) -> HttpResponse:
    record_logout(session=request.session.session_key or "")
    logout(request)
    return redirect("/login/")


# Passwordless login for deputies, by the code on a printed slip.


@sensitive_post_parameters("code")
@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def log_in_by_code(request: HttpRequest, code: str = "") -> HttpResponse:
    """Log in by code. Only POST consumes it, because chat apps prefetch the links they show."""
    if request.method != "POST":
        return _page(request, code)
    posted_code = cleaned_or_refused(SlipCodeForm(request.POST))["code"]
    if not may_try_codes(request):
        return _page(request, posted_code, TOO_OFTEN, HTTPStatus.TOO_MANY_REQUESTS)
    user = use_code(code=posted_code, at=timezone.now())
    if user is None:
        holder = request.user
        if holder.pk and was_used_by(holder.pk, posted_code):  # a second click on the button
            return redirect("/m/")
        record_wrong_code(request)
        agent = request.headers.get("User-Agent", "")
        record_failure(login="", address=client_address(request), agent=agent)
        wrong = WRONG_SLIP_CODE + (STILL_LOGGED_IN.format(holder) if holder.pk else "")
        return _page(request, "", wrong, HTTPStatus.UNPROCESSABLE_ENTITY)
    return complete_login(request, user, LoginAttempt.from_request(request), Device.PHONE)


def _page(
    request: HttpRequest, code: str, wrong: str = "", status: int = HTTPStatus.OK
) -> HttpResponse:
    context = {
        "code": normalize_code(code),
        "shown": format_code(normalize_code(code)),
        "wrong": wrong,
    }
    return render(request, "web/code_login.html", context, status=status)

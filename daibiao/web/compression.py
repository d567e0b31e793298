"""Compress the pages that cross a network."""

from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.middleware.gzip import GZipMiddleware

from daibiao.web.site import is_from_this_computer

OWN_REQUESTS = frozenset({"same-origin", "none"})  # of Sec-Fetch-Site; "none" is a typed address


class CompressPages(GZipMiddleware):
    """Django's gzip, for pages only: downloads and streams keep their length and their pace."""

    def process_response(
        self, request: HttpRequest, response: HttpResponseBase
    ) -> HttpResponseBase:
        if not _is_page(response) or _may_be_a_probe(request) or is_from_this_computer(request):
            return response
        return super().process_response(request, response)


def _is_page(response: HttpResponseBase) -> bool:
    is_html = response.headers.get("Content-Type", "").startswith("text/html")
    return is_html and isinstance(response, HttpResponse) and "Content-Disposition" not in response


def _may_be_a_probe(request: HttpRequest) -> bool:
    """Whether another site may have made the browser ask, to read a secret from the size (BREACH).

    Pages repeat search words beside personal data, and Django's random padding only slows that
    attack. Plain http has no secret on the wire, and browsers do not name the site there.
    """
    site = request.headers.get("Sec-Fetch-Site")
    return site not in OWN_REQUESTS if site else request.is_secure()

"""Find the words among the format codes of an Excel header or footer: &C&9&KFF0000填表人."""

import re
from functools import cache
from itertools import product

HEADER_ELEMENTS = frozenset(map("".join, product(("odd", "even", "first"), ("Header", "Footer"))))
_SIZE_DIGITS = (1, 2, 3)


def readings_of(header: str) -> list[list[int]]:
    """Return the places of the header's words, once for each way to read its codes.

    Nothing tells where a font size ends before a number, or whether a change of style falls inside
    a number or between two. Where a code parts the words, its & is kept.
    """
    readings = []
    for digits, is_joined in product(_SIZE_DIGITS, (True, False)):
        skipped: set[int] = set()
        for code in _code_pattern(digits).finditer(header):
            is_dropped = is_joined and code["style"]
            skipped.update(range(code.start() + (not is_dropped), code.end()))
        places = [at for at in range(len(header)) if at not in skipped]
        if places not in readings:
            readings.append(places)
    return readings


@cache
def _code_pattern(size_digits: int) -> re.Pattern[str]:
    style = rf'"[^"]*"|K[0-9A-Fa-f+-]{{6}}|[0-9]{{1,{size_digits}}}|[BIUESXYOH]'
    return re.compile(rf"&(?:(?P<style>{style})|[A-Z&])")

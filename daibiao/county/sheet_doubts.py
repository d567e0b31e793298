"""What speaks against values that are about to be saved on the county's sheet."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence

from daibiao.county.county_sheet import CountySheet
from daibiao.county.given_values import Given, stated_histories
from daibiao.county.request_periods import name_with_year
from daibiao.county.sheet_blocks import PASTED, BlockReader
from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.figure import Kind
from daibiao.papers.reports.totals.reported_totals import Key

MIN_ALIKE = 3  # fewer values, or zeros, agree by chance


def check_files_read_before(reader: BlockReader) -> None:
    """Note each file whose values were saved before: for another period, or since corrected.

    The corrected values are taken out of the reader, so that saving keeps the correction.
    """
    items, towns = {one.key: one for one in reader.items}, {one.pk: one for one in reader.towns}
    files: dict[tuple[int, str], dict[Key, str]] = defaultdict(dict)
    for key, text in reader.values.items():
        if reader.sources[key] != PASTED and not items[key[1]].is_rate:
            files[key[0], reader.sources[key]][key] = items[key[1]].tidy(text)
    histories = stated_histories({town for town, _ in files})
    for (town, name), read in files.items():
        for period, cells in histories.items():
            if not _was_saved(name, read, cells):
                continue
            now = {key: cells[key][-1].text for key in read if cells[key][-1].text}
            whose = f"“{name}”里{towns[town]}的数"
            if period != reader.period and now:
                earlier = name_with_year(period)
                reader.notes.append(f"{whose}和{earlier}保存过的一样，请核对是不是这一期的。")
            elif newer := {key: text for key, text in now.items() if text != read[key]}:
                changes = (f"{items[k[1]].name}已由{read[k]}改为{newer[k]}" for k in newer)
                reader.notes.append(f"{whose}以前保存过，{'，'.join(changes)}，旧的数没有填入。")
                for key in newer:
                    del reader.values[key]


def _was_saved(name: str, read: Mapping[Key, str], cells: Mapping[Key, Sequence[Given]]) -> bool:
    """Whether the cells have held all these values, and that is more than chance."""
    alike = [[one for one in cells.get(key, ()) if one.text == text] for key, text in read.items()]
    is_named = any(one.remark == name for own in alike for one in own)
    return all(alike) and (is_named or sum(text != "0" for text in read.values()) >= MIN_ALIKE)


def parts_above_wholes(sheet: CountySheet, values: Mapping[Key, str]) -> Iterator[str]:
    """Yield a sentence for each rate that the new `values` would take above 100 %."""
    cells = sheet.cells
    rates = (one for one in BY_CODE.values() if one.kind is Kind.RATE)
    for rate in rates:
        for town, _ in sheet.rows:
            keys = [(town.pk, rate.numerator), (town.pk, rate.denominator)]
            if values.keys().isdisjoint(keys) or not all(key in cells for key in keys):
                continue
            part, whole = (cells[key].item for key in keys)
            above, below = (cells[k].item.number_in(values.get(k, cells[k].text)) for k in keys)
            if above is not None and below is not None and above > below:
                yield f"{town}的{part.name}（{above}）比{whole.name}（{below}）还多，请核对。"

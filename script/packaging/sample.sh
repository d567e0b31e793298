# The sample town on which an installed package must count as the source tree does.
# Each function takes the command that stands for `daibiao`.
# shellcheck shell=bash

sample=$(realpath "${DAIBIAO_SHARED:-tests/samples}/registers/dev/qingsui")

# load_sample FOLDER COMMAND…: FOLDER is the sample as that command sees it
load_sample() {
    local folder=$1 output
    shift
    # an import that leaves questions open exits with 1
    output=$({
        "$@" init && "$@" town --code qingsui --from "$folder/town.json" &&
            "$@" import "$folder/registers" --town qingsui --year 2023 --accept-suggestions --commit
    } 2>&1) || [[ $output == *已写入* ]] || stop "$output"
}

sample_figures() { "$@" figures --town qingsui --year 2023 --as-of 2023-12-31 --json | tr -d '\r'; }

expect_same_figures() {
    local data
    data=$(mktemp -d)
    DAIBIAO_DATA=$data load_sample "$sample" .venv/bin/daibiao
    DAIBIAO_DATA=$data sample_figures .venv/bin/daibiao >"$data/expected"
    [ -s "$data/expected" ] && sample_figures "$@" | diff "$data/expected" - ||
        stop "数字和源代码算出的不一样。(The figures differ from those of the source tree.)"
    rm -rf "$data"
    say "· 数字和源代码算出的一字不差"
}

# first_day ADDRESS: in a browser, from the first page through an import to Word and PDF
first_day() {
    local project=$PWD
    (cd "$DAIBIAO_ALONE" && PYTHONPATH=$project "$project/.venv/bin/python" -m tests.support.first_day_walk "$1" "$sample") || {
        cp "$DAIBIAO_ALONE/stuck.png" "${TMPDIR:-/tmp}/stuck.png" 2>/dev/null
        stop "第一天没有走完，停在 ${TMPDIR:-/tmp}/stuck.png。(The first day was not finished.)"
    }
    pdftotext "$DAIBIAO_ALONE/report.pdf" - | grep 代表 >/dev/null || stop "PDF 里没有正文。(The PDF has no text.)"
    [ -z "${DAIBIAO_SEEN:-}" ] || cp "$DAIBIAO_ALONE"/{*.png,report.*} "$DAIBIAO_SEEN/"
}

# wait_until COMMAND…: for five minutes at most
wait_until() {
    local deadline=$((SECONDS + 300))
    until "$@"; do
        [ $SECONDS -lt $deadline ] || stop "没有等到：$*。(Timed out.)"
        sleep 0.2
    done
}

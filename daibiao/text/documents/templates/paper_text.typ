// The text of a paper, on its own pages or in a volume. `sheet` holds the lengths of its style.

// A line box as high as the pitch, however large the glyphs of a stand-in font are.
#let pitch(height, size) = {
  let free = (height - size) / 2
  (top-edge: (size * 0.88 + free) * 1pt, bottom-edge: -(size * 0.12 + free) * 1pt)
}

// A picture comes inside the data, or as a file; while pages are only counted there is no file.
#let picture-of(given) = if "drawn" in given {
  box(image(bytes(given.drawn), format: "svg", width: given.width * 1mm))
} else {
  box(
    width: given.width * 1mm, height: given.height * 1mm,
    if given.file != none { image(given.file, width: 100%, height: 100%, fit: "stretch") },
  )
}

#let words(runs) = for run in runs {
  if run.picture != none { picture-of(run.picture) }
  else if run.note.len() > 0 { footnote(words(run.note)) }
  else if run.open { highlight(fill: rgb("#ffe766"), top-edge: "ascender", bottom-edge: "descender", run.text) } else { run.text }
}

// Footnotes belong to the page, so this is applied before any page begins.
#let with-notes(sheet, body) = {
  set footnote.entry(separator: line(length: 25%, stroke: sheet.thin_rule * 1pt))
  show footnote.entry: set text(size: sheet.note_size * 1pt, tracking: 0pt, ..pitch(sheet.note_pitch, sheet.note_size))
  body
}

// JSON has no patterns, so a font's `covers` comes as text.
#let body-fonts(fonts) = fonts.body.map(font => {
  if type(font) == dictionary { (name: font.name, covers: regex(font.covers)) } else { font }
})

#let with-type(sheet, fonts, body) = {
  set text(
    lang: "zh", region: "cn", font: body-fonts(fonts), size: sheet.body_size * 1pt,
    tracking: sheet.tracking * 1pt, cjk-latin-spacing: none, hyphenate: false,
    costs: (orphan: 0%, widow: 0%, runt: 0%), ..pitch(sheet.pitch, sheet.body_size),
  )
  set par(leading: 0pt, spacing: 0pt, justify: true, linebreaks: "simple")
  set block(spacing: 0pt)
  show heading: set text(size: sheet.body_size * 1pt, weight: "regular")
  body
}

// The paper itself, or one of its attachments.
#let part-of(part, sheet, fonts, has-bookmarks: true) = {
  let one = sheet.body_size * 1pt + sheet.tracking * 1pt
  let empty = block(height: sheet.pitch * 1pt, sticky: true)
  let at(indent, body) = pad(left: indent * one, par(body))

  let header(given) = {
    v(sheet.mark_drop * 1pt, weak: false)
    block(width: 100%, align(center, text(
      font: fonts.title, weight: "bold", size: given.size * 1pt, fill: rgb("#" + sheet.red),
      tracking: 0pt, ..pitch(given.size * 1.2, given.size), given.mark,
    )))
    v(sheet.pitch * 2pt)
    block(width: 100%, {
      if given.signer == "" { align(center, words(given.number)) } else {
        h(one); words(given.number); h(1fr); [签发人：]; text(font: fonts.kai, given.signer); h(one)
      }
    })
    v(sheet.rule_drop * 1pt)
    line(length: 100%, stroke: sheet.rule * 1pt + rgb("#" + sheet.red))
    v(sheet.pitch * 2pt - sheet.rule_drop * 1pt)
  }

  let level-fonts = (fonts.hei, fonts.kai, body-fonts(fonts), body-fonts(fonts))
  let lead(level, body) = text(font: level-fonts.at(level - 1), body)
  let indented(body) = par(first-line-indent: (amount: 2 * one, all: true), body)

  // A name of several parts is broken at its dots only: 阿不都热依木·买买提
  let parted(name) = {
    let parts = name.split("·")
    for (at, part) in parts.enumerate() { box(part + if at + 1 < parts.len() { "·" }) }
  }

  let table-of(given, ruled) = {
    set par(justify: false)
    show regex("\\p{Han}+(·\\p{Han}+)+"): it => parted(it.text)
    // no number or identity card is this long, and a run of letters has no place to break
    show regex("[!-~]{24,}"): run => run.text.clusters().map(box).join()
    set text(size: sheet.table_size * 1pt, tracking: 0pt, ..pitch(sheet.table_pitch, sheet.table_size))
    // a cell beside many rows may be higher than what is left of the page
    let made(cell) = table.cell(
      rowspan: cell.rows, colspan: cell.columns, breakable: cell.rows > 4,
      if cell.row < given.heads { text(font: fonts.hei, words(cell.words)) } else { words(cell.words) },
    )
    let heads = given.cells.filter(cell => cell.row < given.heads).map(made)
    table(
      columns: given.widths.map(share => share * 1fr),
      align: center + horizon, inset: (x: sheet.cell_inset * 1pt, y: 2pt),
      stroke: if ruled { sheet.thin_rule * 1pt + black },
      ..if heads.len() > 0 { (table.header(..heads),) },
      ..given.cells.slice(heads.len()).map(made),
    )
  }

  let chart(given) = block(width: 100%, breakable: false, inset: (y: sheet.table_pitch * 0.5pt), {
    set text(size: sheet.table_size * 1pt, tracking: 0pt, ..pitch(sheet.table_pitch, sheet.table_size))
    if given.runs.len() > 0 { align(center, text(font: fonts.hei, words(given.runs))) }
    let bar(one) = {
      let long = one.share * 82%
      box(baseline: 22%, rect(width: long, height: sheet.table_size * 0.9pt, fill: rgb("#17566a"), stroke: none))
      h(4pt)
      one.number
    }
    grid(
      columns: (auto, 1fr), column-gutter: 6pt, align: (right + horizon, left + horizon),
      ..given.bars.map(one => (one.name, bar(one))).flatten(),
    )
  })

  let block-of(given, last, below) = {
    if given.kind == "chart" { chart(given) }
    else if given.kind == "picture" { block(width: 100%, inset: (top: 3mm, bottom: 1mm), sticky: below == "caption", align(center, words(given.runs))) }
    else if given.kind == "caption" {
      set text(size: sheet.table_size * 1pt, tracking: 0pt, ..pitch(sheet.table_pitch, sheet.table_size))
      block(width: 100%, inset: (bottom: if below == "table" { 0mm } else { 3mm }), sticky: below == "table", align(center, words(given.runs)))
    }
    else if given.kind == "table" { if given.table != none { table-of(given.table, given.ruled) } }
    else if given.level == none { block(sticky: last, indented(words(given.runs))) }
    else if given.tail.len() > 0 {
      block(sticky: last, indented(lead(given.level, words(given.runs)) + words(given.tail)))
    } else {
      block(sticky: true, indented(lead(given.level, words(given.runs))))
      if has-bookmarks { hide(place(heading(level: given.level, outlined: false, bookmarked: true, words(given.runs)))) }
    }
  }

  let signature(given) = block(breakable: false, {
    empty
    if given.issuer.len() > 0 { at(given.issuer_at, words(given.issuer)) }
    if given.issued_on.len() > 0 { at(given.issued_on_at, words(given.issued_on)) }
  })

  for corner in part.corner { block(sticky: true, text(font: fonts.hei, words(corner))) }
  if part.header != none { header(part.header) }
  else if part.corner.len() > 0 and part.title.len() > 0 { empty }
  for title in part.title {
    set text(
      font: fonts.title, weight: "bold", size: sheet.title_size * 1pt, tracking: 0pt,
      ..pitch(sheet.title_pitch, sheet.title_size),
    )
    block(width: 100%, sticky: true, align(center, words(title)))
  }
  for subtitle in part.subtitles {
    block(width: 100%, sticky: true, align(center, text(font: fonts.kai, words(subtitle))))
  }
  if part.title.len() > 0 { empty }
  if part.addressee.len() > 0 { par(words(part.addressee)) }
  let signed = part.signature.issuer.len() + part.signature.issued_on.len() > 0
  for (number, given) in part.blocks.enumerate() {
    let last = number + 1 == part.blocks.len() and signed and part.attachments.len() == 0
    block-of(given, last, part.blocks.at(number + 1, default: (kind: "")).kind)
  }
  if part.attachments.len() > 0 { empty }
  for given in part.attachments {
    pad(left: given.left * one, par(hanging-indent: 0pt, {
      h(-given.hanging * one); box(width: given.hanging * one, given.label); words(given.runs)
    }))
  }
  if signed { signature(part.signature) }
  for postscript in part.postscripts { block(indented(words(postscript))) }
}

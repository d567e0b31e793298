// The tables of a register, for a page of A4 across.

// A run of letters or digits has no place to break; it gets some only if it is wider than its cell.
#let fitted(words, width) = {
  show regex("[!-~]{8,}"): run => context {
    if measure(run).width > width { run.text.clusters().map(box).join() } else { run }
  }
  words
}
#let cell-of(words, given, breaks) = table.cell(
  breakable: breaks, align: (if given.centred { center } else { left }) + horizon,
  fitted(words, given.width * 1pt),
)
#let table-of(given, fonts) = {
  set text(size: given.size * 1pt)
  table(
    columns: given.columns.map(column => column.width * 1pt),
    inset: (x: 1.6pt, y: 3.5pt), stroke: 0.5pt + black,
    table.header(..given.columns.map(column => table.cell(
      align: center + horizon, text(font: fonts.hei, column.heading),
    ))),
    ..given.rows.map(row => row.cells.enumerate().map(((at, words)) => {
      cell-of(words, given.columns.at(at), row.breaks)
    })).flatten(),
  )
}
#let top(book, given, fonts) = {
  block(width: 100%, below: 9pt, align(center, text(
    font: fonts.title, weight: "bold", size: 18pt, book.title + given.part,
  )))
  block(width: 100%, below: 5pt, grid(
    columns: (auto,) + (1fr,) * (book.lines.len() - 1),
    ..book.lines.enumerate().map(((at, words)) => align(if at == 0 { left } else { right }, words)),
  ))
}

#let register-tables(book, fonts) = {
  set text(costs: (orphan: 0%, widow: 0%, runt: 0%))
  set par(leading: 0.22em, spacing: 0.22em, linebreaks: "simple")
  for (number, given) in book.tables.enumerate() {
    if number > 0 { pagebreak() }
    top(book, given, fonts)
    table-of(given, fonts)
  }
  if book.signed.len() > 0 {
    block(width: 100%, above: 14pt, breakable: false, grid(
      columns: (1fr,) * book.signed.len(), ..book.signed,
    ))
  }
}

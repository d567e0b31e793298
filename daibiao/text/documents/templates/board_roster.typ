// The board of the deputies: cards for a few, tables for many (see roster_layout.py).
#import "board_parts.typ": *

#let lead(y, counts) = fit(0, y, body-width, 34, 21, text(fill: soft, counts.map(count => {
  count.label + " " + text(fill: red, weight: "bold", str(count.number)) + " " + count.unit
}).join("　·　")))

// `k` is the size of its type, beside that of a card among six.
#let card(one, x, y, w, h, k) = {
  panel(x, y, w, h)
  let foot = if one.village != "" or one.households > 0 { calc.max(26, 48 * k) } else { 0 }
  if foot > 0 {
    panel(x, y + h - foot, w, foot, fill: pale)
    fit(x + 6, y + h - foot, w - 12, foot, calc.max(15, 22 * k), {
      "联系" + if one.village == "" { "群众" } else { one.village }
      if one.households > 0 [#"　"#song(size: 1.25em, fill: red, str(one.households))#" 户"]
    })
  }
  let tag = calc.max(17, 27 * k)
  if one.role != "" {
    let size = calc.max(min-size, 17 * k)
    let long = calc.min(w - 12, one.role.clusters().len() * size + 14)
    shape(red, (x, y), (x + long + 10, y), (x + long, y + tag), (x, y + tag))
    fit(x + 4, y, long - 4, tag, size, song(fill: light, one.role))
  }
  let (top, room) = (y + tag * 0.8, h - foot - tag * 0.8 - 5 * k)
  let (left, across) = (x + 6, w - 12)
  if one.photo != "" {
    let high = calc.min(room - tag * 0.4, w * 0.36)
    put(left + 4, y + tag + (room - tag * 0.2 - high) / 2, image(bytes(one.photo), format: "svg", height: high * u))
    (left, across) = (left + high / 1.32 + 8, across - high / 1.32 - 8)
  }
  let lines = (
    (song(spaced(one.name)), 52 * k),
    (text(fill: red, weight: "bold", one.mandate), calc.max(14, 21 * k)),
    ..(one.post, one.phone).filter(words => words != "").map(words => (text(fill: soft, words), calc.max(14, 21 * k))),
  )
  let sizes = lines.map(line => line.last()).sum()
  let pitch = calc.min(1.42, (room - tag * 0.2) / sizes)
  let at = top + tag * 0.2 + (room - tag * 0.2 - sizes * pitch) / 2
  for (body, size) in lines {
    fit(left, at, across, size * pitch, size, body)
    at += size * pitch
  }
}

#let cards(board) = {
  section(0, board.heading)
  lead(42, board.counts)
  let (across, gap) = (board.across, if board.across == 3 { 10 } else { 20 })
  let rows = board.cards.chunks(across)
  let w = calc.min(560, (body-width + gap) / across - gap)
  let h = calc.min((400, 320, 230).at(across - 1), (720 + gap) / rows.len() - gap)
  let top = 92 + (720 + gap - rows.len() * (h + gap)) / 2
  for (down, row) in rows.enumerate() {
    let start = (body-width + gap - row.len() * (w + gap)) / 2
    for (at, one) in row.enumerate() {
      card(one, start + at * (w + gap), top + down * (h + gap), w, h, calc.min(h / 226, w / 270))
    }
  }
}

#let tables(board) = {
  lead(0, board.counts)
  let w = (body-width + 18) / board.across - 18
  let widths = board.widths.map(width => width * (w - 16) / board.widths.sum())
  let starts = range(widths.len()).map(at => 8 + widths.slice(0, at).sum(default: 0))
  let heads(column) = column.sections.len() * board.header
  let stretch(column) = calc.min(3.4, (board.room - heads(column)) / (column.height - heads(column)))
  let least = calc.min(..board.columns.map(stretch))
  let k = calc.min(least, if board.across == 1 { 1.6 } else { 1.1 })
  for (at, column) in board.columns.enumerate() {
    let (x, y) = (at * (w + 18), body-height - board.room)
    for (group, rows) in column.sections {
      panel(x, y + 8, w, 27, fill: red, stroke: none)
      fit(x + 8, y + 8, starts.at(3) - 12, 27, 17, song(fill: light, group), at: left)
      for (place, words, side) in (3, 4).zip(board.headings, (left, right)) {
        fit(x + starts.at(place), y + 8, widths.at(place), 27, 12 * k, text(fill: light, words), at: side)
      }
      y += board.header
      for (number, ((name, tags, post, village, households), needed)) in rows.enumerate() {
        let h = needed * calc.min(stretch(column), least * 1.25)
        panel(x, y, w, h, fill: if calc.odd(number) { rgb("#f8eed6") } else { white }, stroke: none)
        let cells = (
          (song(spaced(name)), 17, left), (text(fill: red, tags), 13, left), (post, 13.5, left),
          (village, 13.5, left), (text(fill: red, weight: "bold", households), 13.5, right),
        )
        for (place, (body, size, side)) in cells.enumerate() {
          fit(x + starts.at(place), y + 2, widths.at(place) - 3, h - 4, size * k, body, at: side)
        }
        y += h
      }
    }
  }
}

#let roster(board) = if "cards" in board { cards(board) } else { tables(board) }

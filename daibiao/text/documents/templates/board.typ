// A home's boards and its name strip, one to a page.
#import "board_parts.typ": *
#import "board_roster.typ": roster

#set document(title: wall.pages.first().home, author: wall.pages.first().issuer, date: none)
#set text(
  lang: "zh", region: "cn", font: wall.fonts.hei, fill: ink, hyphenate: false,
  cjk-latin-spacing: none, top-edge: 0.88em, bottom-edge: -0.12em, overhang: false,
)
#set par(leading: 0.25em, spacing: 0pt, linebreaks: "simple")
// A long run of letters or digits has no place at which to wrap.
#show regex("[!-~]{14,}"): run => run.text.clusters().map(box).join()

#let rule-line(y) = trace(1 * u + rgb("#dcc48c"), (0, y), (body-width, y))

#let plan(board) = {
  let count = board.lines.len()
  let top = if count == 0 { 0 } else { 416 }
  if count > 0 {
    section(0, board.heading)
    let h = calc.min(110, 350 / count)
    let start = 50 + (350 - h * count) / 2
    trace(2 * u + gold, (127, start), (127, start + h * count))
    for (at, line) in board.lines.enumerate() {
      let y = start + at * h
      fit(0, y, 106, h, 29, song(fill: red, line.when), at: right)
      diamond(127, y + h / 2, 13, ivory)
      diamond(127, y + h / 2, 8.5, red)
      let has-place = line.where != ""
      fit(150, y + 3, if has-place { 416 } else { 546 }, h - 6, if count < 4 { 30 } else { 24 }, line.what, at: left)
      fit(574, y + 3, 122, h - 6, 19, text(fill: soft, line.where), at: right)
    }
  }
  section(top, "代表接待日")
  fit(0, top + 44, body-width, 36, 21, text(fill: soft, board.note))
  let (across, k) = if count == 0 { (3, 1.4) } else { (4, 1) }
  let (w, h) = ((body-width + 10) / across, (body-height - top - 82) / (12 / across))
  for (at, (day, names)) in board.months.enumerate() {
    let (x, y) = (calc.rem(at, across) * w, top + 92 + calc.quo(at, across) * h)
    panel(x, y, w - 10, h - 10)
    panel(x, y, w - 10, 38 * k, fill: pale)
    fit(x + 4, y + 2, w - 18, 38 * k - 4, 22 * k, song(fill: red, day))
    let people = names.split(" ").map(box).join(text(spacing: 0.6em, " "))
    if names != "" { fit(x + 4, y + 38 * k + 3, w - 18, h - 16 - 38 * k, 21 * k, people) }
  }
}

#let rules(board) = {
  let count = board.rules.len()
  let h = calc.min(400, body-height / count)
  let k = if count < 4 { 1.25 } else { 1 }
  for (at, rule) in board.rules.enumerate() {
    let y = (body-height - h * count) / 2 + at * h
    let (w, high) = (144 * k, 100 * k)
    if at > 0 { rule-line(y) }
    panel(0, y + (h - high) / 2, w, high, fill: red, stroke: none)
    panel(6, y + (h - high) / 2 + 6, w - 12, high - 12, fill: none, stroke: 1 * u + gold)
    fit(14, y + (h - high) / 2 + 10, w - 28, high - 20, 27 * k, song(fill: light, {
      let signs = rule.name.clusters()
      if signs.len() in (5, 6, 7, 8) { signs.slice(0, 4).join() + "\n" + signs.slice(4).join() } else { rule.name }
    }))
    fit(w + 24, y + 8, body-width - w - 24, h - 16, (40, 36, 32, 28, 24, 24).at(count - 1), at: left, {
      set par(leading: 0.5em)
      if rule.lines.len() == 1 { rule.lines.first() } else {
        grid(columns: 2, align: top + left, column-gutter: 0.4em, row-gutter: 0.5em, ..rule.lines.enumerate(start: 1).map(
          ((number, line)) => (song(fill: red, numbering("一、", number)), line),
        ).flatten())
      }
    })
  }
}

#let flow(board) = {
  let (brown, dashed) = (rgb("#b5842c"), (paint: red, thickness: 2 * u, dash: (6 * u, 4 * u)))
  for ((name, words), y) in board.steps.zip((0, 76, 306, 382)) {
    panel(0, y, 640, 52)
    shape(red, (0, y), (140, y), (158, y + 26), (140, y + 52), (0, y + 52))
    fit(0, y, 146, 52, 27, song(fill: light, spaced(name)))
    fit(180, y, 450, 52, 21, words, at: left)
  }
  for ((name, words), x) in board.routes.zip((0, 220, 440)) {
    panel(x, 164, 200, 108, fill: pale, stroke: none)
    fit(x + 6, 172, 188, 36, 25, song(fill: red, name))
    fit(x + 6, 210, 188, 54, 19, words)
  }
  for points in (
    ((320, 52), (320, 68)), ((320, 128), (320, 156)), ((320, 272), (320, 298)), ((320, 358), (320, 374)),
    ((100, 156), (100, 142), (540, 142), (540, 156)), ((100, 272), (100, 285), (540, 285), (540, 272)),
  ) { trace(2 * u + brown, ..points) }
  for (x, y) in ((320, 64), (100, 152), (320, 152), (540, 152), (320, 294), (320, 370)) {
    shape(brown, (x - 8, y), (x + 8, y), (x, y + 11))
  }
  trace(dashed, (640, 408), (680, 408), (680, 352))
  trace(dashed, (680, 160), (680, 102), (650, 102))
  shape(red, (652, 94), (652, 110), (641, 102))
  fit(668, 162, 24, 188, 19, text(fill: red, weight: "bold", "不满意　重新办理".clusters().join("\n")))
}

#let opinions(board) = {
  section(0, "有话对代表说")
  panel(0, 52, body-width, 222)
  let has-code = board.code != ""
  let (k, h) = (if has-code { 1 } else { 1.2 }, calc.min(80, 202 / board.ways.len()))
  let (x, end) = if has-code { (26, 476) } else { (56, 676) }
  for (at, (name, words)) in board.ways.enumerate() {
    let y = 163 + (at - board.ways.len() / 2) * h
    fit(x, y, 100 * k, h, 29 * k, song(fill: red, name), at: left)
    fit(x + 114 * k, y + 3, end - x - 114 * k, h - 6, 22 * k, words, at: left)
  }
  if has-code { put(480, 57, image(bytes(board.code), format: "svg", width: 212 * u)) }
  section(290, "说了以后怎么办")
  put(0, 342, block(width: body-width * u, flow(board)))
  fit(0, 786, body-width, 26, 17, text(fill: soft, board.scope))
}

#let work(board) = {
  let (count, deeds) = (board.counts.len(), board.deeds.len())
  let across = if deeds == 0 { if count > 3 { 2 } else { 1 } } else if count == 4 { 2 } else { 3 }
  let rows = board.counts.chunks(across)
  let h = if deeds == 0 { calc.min(380, 756 / rows.len()) } else if rows.len() == 1 { 230 + 30 * (4 - deeds) } else { 144 + 32 * (4 - deeds) }
  let k = calc.min((2.4, 1.7, 1.3).at(across - 1), h / 144)
  if count > 0 { section(0, board.heading) }
  for (down, row) in rows.enumerate() {
    for (at, one) in row.enumerate() {
      let w = body-width / row.len()
      let (x, y) = (at * w, 56 + down * h + if deeds == 0 { (756 - h * rows.len()) / 2 } else { 0 })
      panel(x, y, w, h)
      let middle = y + h / 2
      fit(x + 8, middle - 58 * k, w - 16, 78 * k, 66 * k, text(
        fill: red, song(str(one.number)) + text(size: 0.3em, " " + one.unit),
      ))
      fit(x + 8, middle + 22 * k, w - 16, 32 * k, 22 * calc.sqrt(k), one.label)
    }
  }
  if deeds > 0 {
    let top = if count > 0 { 82 + rows.len() * h } else { 0 }
    section(top, "办成的实事")
    let h = calc.min(200, (body-height - top - 46) / deeds)
    let k = calc.min(1.3, h / 98)
    for (at, deed) in board.deeds.enumerate() {
      let y = top + 46 + (body-height - top - 46 - h * deeds) / 2 + at * h
      let middle = y + h / 2
      if at > 0 { rule-line(y) }
      put(2, middle - 30, circle(radius: 30 * u, stroke: 1.5 * u + gold))
      put(6, middle - 26, circle(radius: 26 * u, fill: red))
      fit(6, middle - 26, 52, 52, 25, song(fill: light, numbering("一", at + 1)))
      fit(80, middle - if deed.detail == "" { 24 } else { 42 } * k, 616, 48 * k, 28 * k, song(deed.title), at: left)
      fit(80, middle + 7 * k, 616, 32 * k, 21 * k, text(fill: soft, deed.detail), at: left)
    }
  }
}

#let strip(board) = {
  let (w, h) = wall.strip
  drawing(
    w, h,
    filled(red, "M0 0H" + str(w) + "V" + str(h) + "H0Z"),
    moved("scale(1.5)", fret(2880)),
    moved("translate(0 320) scale(1.5)", fret(2880)),
    moved("translate(900 138) scale(2.3)", cloud("#d3a652")),
    moved("translate(3420 138) scale(-2.3 2.3)", cloud("#d3a652")),
  )
  let long = board.name.clusters().len()
  fit(1130, 70, 2060, 240, calc.min(176, 1740 / long), song(fill: light, tracking: 0.17em, board.name))
  fit(200, 70, 600, 240, 88, song(fill: light, tracking: 0.27em, "民有所呼"))
  fit(3520, 70, 600, 240, 88, song(fill: light, tracking: 0.27em, "我有所应"))
}

#let bodies = (deputies: roster, plan: plan, rules: rules, opinions: opinions, work: work)
#for board in wall.pages {
  if board.kind == "strip" {
    page(width: wall.strip.first() * u, height: wall.strip.last() * u, margin: 0pt, strip(board))
  } else {
    let side = (wall.width * 1mm - 800 * u) / 2
    page(
      width: wall.width * 1mm, height: 1200 * u, margin: (x: side, y: 0pt),
      frame(board, board.kind in ("plan", "opinions"), bodies.at(board.kind)(board)),
    )
  }
}

// The wall board of a home: one sheet, 80 × 120 cm or A3. `u` is a millimetre of the large one.
#let board = json(bytes(sys.inputs.board))
#let fonts = board.fonts
#let u = board.width / 800 * 1mm
#let (accent, paper, ink, soft, rule, tile) = (
  rgb(board.accent), rgb("#fbfaf6"), rgb("#1c2124"), rgb("#474e53"), rgb("#c6c2b6"), rgb("#e9e5da"),
)
#let side = 48 * u

#set document(title: board.home, author: board.issuer, date: none)
#set page(width: board.width * 1mm, height: board.height * 1mm, margin: 0pt, fill: paper)
#set text(lang: "zh", region: "cn", font: fonts.hei, size: 16 * u, fill: ink, hyphenate: false, cjk-latin-spacing: none)
#set par(leading: 0.45em, spacing: 0pt)
#set block(spacing: 0pt)

// Words on one line: made smaller until they fit, never below `least` of their size.
#let fit(words, size, least: 0.6, ..look) = layout(room => {
  let wide = measure(text(size: size * u, ..look, words)).width
  let share = if wide > room.width { calc.max(least, room.width / wide * 0.995) } else { 1 }
  text(size: size * u * share, ..look, words)
})
#let title(words, size: 32) = text(font: fonts.song, size: size * u, weight: "semibold", words)

#let head = block(width: 100%, fill: accent, inset: (x: side, top: 28 * u, bottom: 28 * u), {
  set align(center)
  set text(fill: white)
  text(size: 28 * u, tracking: 12 * u, board.town)
  v(22 * u)
  fit(board.home, 70, least: 0.4, font: fonts.song, weight: "semibold")
})

// How the deputies stand: few of them large and side by side, many of them small.
#let count = board.deputies.len()
#let columns = if count <= 6 { 2 } else if count <= 12 { 3 } else if count <= 20 { 4 } else if count <= 30 { 5 } else { 6 }
#let rows = calc.max(if count <= 6 { 3 } else { 1 }, calc.ceil(count / columns))
#let (name-size, word-size, portrait) = (
  if columns == 2 { (36, 18, 108) } else if columns == 3 { (29, 15, 76) }
  else if columns == 4 { (25, 13.5, 0) } else if columns == 5 { (23, 12.5, 0) } else { (20, 11, 0) }
)
#let called = if board.deputies.any(one => one.phone != "") { 1 } else { 0 }
#let below = called + if columns == 2 { 4 } else if columns < 6 { 3 } else { 2 }  // lines under a name
#let needed = calc.max(portrait * 1.32 + 12, name-size * 0.8 + below * word-size * 1.62 + 14)  // in u
#let face(one, s) = if portrait > 0 or (one.photo != "" and columns == 4) {
  let wide = if portrait > 0 { portrait } else { 42 } * s * u
  let frame = box.with(width: wide, height: wide * 1.32, stroke: 1 * u + rule)
  if one.photo == "" {
    frame(fill: tile, align(center + horizon, text(
      font: fonts.song, size: wide * 0.46, fill: rgb("#8a8578"), one.name.clusters().first(),
    )))
  } else { frame(clip: true, image(bytes(one.photo), format: "svg", width: 100%, height: 100%)) }
}
#let lines(one, s) = align(left, stack(
  spacing: word-size * 0.52 * s * u,
  ..(
    block(height: name-size * 0.8 * s * u, align(bottom, fit(one.name, name-size * s, least: 0.38, weight: "bold"))),
    fit(one.mandate, word-size * 1.08 * s, fill: accent, weight: "bold"),
    if one.post != "" and columns == 2 { fit(one.post, word-size * s, fill: soft) },
    if one.area != "" and columns < 6 { fit(one.area, word-size * s) },
    if one.duty != "" { fit("接待 " + one.duty, word-size * s, weight: "bold") },
    if one.phone != "" { fit("电话 " + one.phone, word-size * s, weight: "bold") },
  ).filter(line => line != none),
))
#let deputy(one, s) = {
  let picture = face(one, s)
  if picture == none { lines(one, s) } else {
    grid(columns: (auto, 1fr), column-gutter: 14 * u, align: horizon, picture, lines(one, s))
  }
}
#let people = if count == 0 {
  align(center + horizon, text(size: 30 * u, fill: soft, "代表名单公布后张贴在这里"))
} else {
  block(width: 100%, height: 100%, inset: (x: side, top: 14 * u, bottom: 4 * u), layout(room => {
    let s = calc.min(1, room.height / rows / (needed * u))
    grid(
      columns: (1fr,) * columns, rows: (room.height / rows,) * rows, column-gutter: 22 * u,
      align: if portrait > 0 { horizon } else { top },
      inset: (top: if portrait > 0 { 0pt } else { 9 * s * u }),
      stroke: (_, y) => if y > 0 { (top: 1.2 * u + rule) },
      ..board.deputies.map(one => deputy(one, s)),
    )
  }))
}

#let plan = {
  title(str(board.year) + "年安排")
  v(16 * u)
  let half = calc.ceil(board.plan.len() / 2)
  let is-single = board.plan.len() <= 4 or board.rules.len() > 0
  // All months have one size: that at which the longest line fits.
  layout(room => {
    let free = (if is-single { room.width } else { (room.width - 24 * u) / 2 }) - 46 * u
    let shares = board.plan.map(((_, what)) => free / calc.max(1pt, measure(text(size: 15 * u, what)).width) * 0.995)
    let size = 15 * u * calc.max(0.62, calc.min(1, ..shares))
    let line((when, what)) = grid(
      columns: (46 * u, 1fr), align: horizon, text(size: 15 * u, weight: "bold", fill: accent, when), text(size: size, what),
    )
    let stacked(given) = stack(spacing: 8.5 * u, ..given.map(line))
    if is-single { stacked(board.plan) } else {
      grid(
        columns: (1fr, 1fr), column-gutter: 24 * u,
        stacked(board.plan.slice(0, half)), stacked(board.plan.slice(half)),
      )
    }
  })
}
// A procedure whose gist lists short steps is drawn as a flow chart.
#let steps-of(name, gist) = {
  let steps = gist.trim("。").split("、")
  let is-flow = name.contains("流程") and steps.len() in range(3, 7)
  if is-flow and steps.all(step => step.clusters().len() <= 4) { steps }
}
#let flow(steps) = grid(
  columns: steps.map(_ => 1fr).intersperse(16 * u), align: center + horizon,
  ..steps.map(step => block(
    width: 100%, inset: (x: 2 * u, y: 6 * u), radius: 3 * u, stroke: 1.2 * u + accent, fit(step, 14),
  )).intersperse(polygon(fill: accent, (0 * u, 0 * u), (8 * u, 5 * u), (0 * u, 10 * u))),
)
#let rules = {
  title(board.rules_title)
  v(16 * u)
  stack(spacing: 12 * u, ..board.rules.map(((name, gist)) => {
    fit(name, 16, weight: "bold", fill: accent)
    let steps = steps-of(name, gist)
    if steps != none { v(6 * u) + flow(steps) } else if gist != "" { v(6 * u) + text(size: 14 * u, gist) }
  }))
}
#let plan-and-rules = {
  let parts = ()
  if board.plan.len() > 0 { parts.push(plan) }
  if board.rules.len() > 0 { parts.push(rules) }
  if parts.len() > 0 {
    block(width: 100%, inset: (x: side, top: 8 * u), block(
      width: 100%, stroke: (top: 3 * u + accent), inset: (top: 18 * u),
      grid(columns: (1fr,) * parts.len(), column-gutter: 32 * u, ..parts),
    ))
  }
}

#let way(name, words) = grid(
  columns: (84 * u, 1fr), text(size: 21 * u, weight: "bold", fill: accent, name), fit(words, 21, least: 0.55),
)
#let low = block(width: 100%, inset: (x: side, y: 18 * u), block(
  width: 100%, stroke: (top: 3 * u + accent), inset: (top: 18 * u),
  grid(
    columns: (1fr, 176 * u), column-gutter: 32 * u, align: horizon,
    {
      title("有话对代表说", size: 36)
      v(18 * u)
      stack(spacing: 11 * u, ..(
        board.ways + if board.code != "" { (("扫码看", "哪天接待、谁在等您，不用登录"),) } else { () }
      ).map(((name, words)) => way(name, words)))
      v(15 * u)
      text(size: 14 * u, fill: soft, board.scope)
    },
    if board.code != "" {
      set align(center)
      block(fill: white, image(bytes(board.code), format: "svg", width: 100%))
      v(6 * u)
      text(size: 20 * u, weight: "bold", "手机扫一扫")
    },
  ),
))
#let foot = block(
  width: 100%, inset: (x: side, y: 10 * u), stroke: (top: 1 * u + rule),
  text(size: 13 * u, fill: soft, [#board.issuer #h(1fr) #board.edition]),
)

#grid(columns: (1fr,), rows: (auto, 1fr, auto, auto, auto), head, people, plan-and-rules, low, foot)

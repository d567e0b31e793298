// The year of a town on one sheet, A3 to A1. `u` is a millimetre of A3.
#let poster = json(bytes(sys.inputs.poster))
#let fonts = poster.fonts
#let u = poster.width / 297 * 1mm
#let (teal, paper, ink, soft, rule) = (
  rgb("#17566a"), rgb("#fbfaf6"), rgb("#1c2124"), rgb("#474e53"), rgb("#c6c2b6"),
)
#let side = 18 * u

#set document(title: poster.when + poster.town, author: poster.issuer, date: none)
#set page(width: poster.width * 1mm, height: poster.height * 1mm, margin: 0pt, fill: paper)
#set text(lang: "zh", region: "cn", font: fonts.hei, size: 7 * u, fill: ink, hyphenate: false, cjk-latin-spacing: none)
#set par(leading: 0.5em, spacing: 0pt)
#set block(spacing: 0pt)

#let fit(words, size, least: 0.5, ..look) = layout(room => {
  let wide = measure(text(size: size * u, ..look, words)).width
  let share = if wide > room.width { calc.max(least, room.width / wide * 0.995) } else { 1 }
  text(size: size * u * share, ..look, words)
})

#let head = block(width: 100%, fill: teal, inset: (x: side, y: 14 * u), {
  set text(fill: white)
  text(size: 10 * u, tracking: 1.5 * u, poster.town + "人大代表")
  v(10 * u)
  fit(poster.when + "，替大家办了这些事", 23, font: fonts.song, weight: "semibold")
  v(9 * u)
  text(size: 6.4 * u, poster.stretch)
})

#let tile(one) = {
  text(size: 8.6 * u, weight: "bold", one.words)
  v(6.5 * u)
  grid(
    columns: (auto, 1fr), column-gutter: 2.5 * u, align: bottom,
    text(size: 33 * u, font: fonts.song, weight: "semibold", fill: teal, one.number, top-edge: "cap-height", bottom-edge: "baseline"),
    text(size: 9 * u, fill: teal, one.unit, top-edge: "cap-height", bottom-edge: "baseline"),
  )
  if one.more != "" { v(6.5 * u) + text(size: 7 * u, fill: soft, one.more) }
}
#let rows = calc.max(1, calc.ceil(poster.tiles.len() / 2))
#let middle = block(width: 100%, height: 100%, inset: (x: side, y: 5 * u), if poster.tiles.len() == 0 {
  align(center + horizon, text(size: 11 * u, fill: soft, "台账里还没有登记，登记了这里就有数"))
} else {
  grid(
    columns: (1fr, 1fr), rows: (1fr,) * rows, column-gutter: 12 * u, align: horizon + left,
    stroke: (_, y) => if y > 0 { (top: 0.5 * u + rule) },
    ..poster.tiles.map(tile),
  )
})

#let low = block(width: 100%, inset: (x: side, bottom: 13 * u), block(
  width: 100%, stroke: (top: 1.2 * u + teal), inset: (top: 9 * u),
  grid(
    columns: (1fr, if poster.code != "" { 46 * u } else { 0 * u }), column-gutter: 10 * u, align: horizon,
    {
      text(size: 13 * u, font: fonts.song, weight: "semibold", "有话对代表说")
      v(7.5 * u)
      stack(spacing: 4.5 * u, ..poster.ways.map(words => text(size: 7.4 * u, words)))
      v(6 * u)
      text(size: 5.4 * u, fill: soft, "每个数都是台账里一件一件数出来的，想看哪一件，" + poster.where_to_ask + "。")
      v(3.5 * u)
      text(size: 5.4 * u, fill: soft, poster.issuer)
    },
    if poster.code != "" {
      set align(center)
      block(fill: white, image(bytes(poster.code), format: "svg", width: 100%))
      v(2 * u)
      text(size: 6.4 * u, weight: "bold", "手机扫一扫")
    },
  ),
))

#grid(rows: (auto, 1fr, auto), columns: 100%, head, middle, low)

// What all boards share. Lengths are plain numbers: millimetres of the 80 × 120 cm board.
#let wall = json(bytes(sys.inputs.wall))
#let u = wall.scale * 1mm
#let (red, gold, light, pale, ivory, ink, soft, edge) = (
  "#a3161c", "#c8993f", "#f7e2a6", "#f3e6c6", "#fdf8ec", "#2b211c", "#6b5644", "#e3cf9f",
).map(rgb)
#let (body-width, body-height, min-size) = (696, 812, 12)
#let song = text.with(font: wall.fonts.title, weight: "bold")

#let put(x, y, body) = place(top + left, dx: x * u, dy: y * u, body)
#let panel(x, y, w, h, fill: white, stroke: 1 * u + edge) = put(
  x, y, rect(width: w * u, height: h * u, fill: fill, stroke: stroke),
)
#let shape(fill, ..points) = put(0, 0, polygon(fill: fill, ..points.pos().map(((x, y)) => (x * u, y * u))))
#let diamond(x, y, r, fill) = shape(fill, (x - r, y), (x, y - r), (x + r, y), (x, y + r))
#let trace(stroke, ..points) = {
  let (first, ..others) = points.pos().map(((x, y)) => (x * u, y * u))
  put(0, 0, curve(stroke: stroke, curve.move(first), ..others.map(curve.line)))
}

// The largest size up to `size` at which the text fits a box. It shrinks a little before it wraps.
#let size-for(body, w, h, size) = {
  let size = calc.min(size, h)
  let on-one-line = size * (w * u / calc.max(1pt, measure(text(size: size * u, body)).width)) * 0.995
  if on-one-line >= calc.max(min-size, size * 0.7) { size = calc.min(size, on-one-line) }
  while measure(block(width: w * u, text(size: size * u, body))).height > (h + 0.1) * u {
    size = if size > min-size { calc.max(min-size, size * 0.93) } else { size * 0.93 }
  }
  size
}
// Every text stands in a box of its own and is fitted to it, so none can run into another.
#let fit(x, y, w, h, size, body, at: center) = if body not in ("", none) {
  put(x, y, context block(
    width: w * u, height: h * u, align(at + horizon, text(size: size-for(body, w, h, size) * u, body)),
  ))
}
#let spaced(name) = if name.clusters().len() == 2 { name.clusters().join("　") } else { name }

#let section(y, words) = context {
  let body = song(fill: red, tracking: 0.1em, words)
  let w = calc.min(600, measure(text(size: 31 * u, body)).width / u + 4)
  let end = (body-width - w) / 2 - 20
  fit((body-width - w) / 2, y, w, 40, 31, body)
  for (from, to) in ((0, end), (body-width, body-width - end)) {
    trace(1.5 * u + gold, (from, y + 20), (to, y + 20))
    diamond(to, y + 20, 7, gold)
  }
}

// Ornaments, as SVG.
#let drawing(w, h, ..parts) = put(0, 0, image(
  bytes(
    "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 " + str(w) + " " + str(h) + "'>"
      + parts.pos().join() + "</svg>",
  ),
  format: "svg", width: w * u, height: h * u,
))
#let filled(colour, path) = "<path fill='" + colour.to-hex() + "' d='" + path + "'/>"
#let stroked(colour, width, path) = (
  "<path fill='none' stroke='" + colour + "' stroke-width='" + str(width) + "' d='" + path + "'/>"
)
#let moved(transform, ..parts) = "<g transform='" + transform + "'>" + parts.pos().join() + "</g>"
#let fret(w) = filled(rgb("#7f0f14"), "M0 0H" + str(w) + "V40H0Z") + stroked(
  "#d3a652", 1.5,
  "M0 29H" + str(w) + range(0, w, step: 26).map(x => "M" + str(x + 3) + " 29v-16h18v11h-12v-6h7").join(),
)
#let cloud(colour) = stroked(
  colour, 2,
  "M0 40H62a15 15 0 0 0 3-29.7A19 19 0 0 0 30 6a14 14 0 0 0-13 22H-16M62 31a6.5 6.5 0 1 0-6.5-7M37 17a8 8 0 1 1 6 13M14 48H46",
)
#let hills = (
  filled(rgb("#f5e9c9"), "M0 1200V1084C90 1084 110 1098 220 1094S370 1118 480 1110S650 1086 800 1094V1200Z")
    + filled(rgb("#ead29a"), "M0 1200V1112C90 1112 130 1134 240 1129S400 1106 500 1112S680 1104 800 1106V1200Z")
    + filled(gold, "M0 1200V1135C130 1135 180 1125 330 1127S640 1122 800 1123V1200Z")
    + filled(red, "M0 1200V1139C130 1139 180 1131 330 1132S640 1130 800 1130V1200Z")
)

// The hills of every second board are mirrored, so that they run on along the wall.
#let frame(board, is-mirrored, body) = {
  drawing(
    800, 1200,
    filled(ivory, "M0 0H800V1200H0Z"),
    filled(rgb("#f0dcaa"), "M0 0H800V214Q400 282 0 214Z"),
    filled(gold, "M0 0H800V204Q400 278 0 204Z"),
    filled(red, "M0 0H800V194Q400 278 0 194Z"),
    stroked("#c8993f", 1, "M0 182Q400 268 800 182"),
    fret(800),
    moved("translate(34 66) scale(.9)", cloud("#c4553a")),
    moved("translate(766 66) scale(-.9 .9)", cloud("#c4553a")),
    if is-mirrored { moved("translate(800 0) scale(-1 1)", hills) } else { hills },
  )
  fit(115, 50, 570, 34, 23, song(fill: light, tracking: 0.2em, board.home))
  fit(115, 92, 570, 92, 78, song(fill: light, tracking: 0.1em, board.title))
  put(52, 262, block(width: body-width * u, height: body-height * u, body))
  fit(52, 1148, 380, 32, 18, song(fill: light, tracking: 0.12em, board.issuer), at: left)
  fit(440, 1148, 308, 32, 13, text(fill: light, board.edition), at: right)
}

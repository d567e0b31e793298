// 座次图: the platform at the top, rows from the front to the back.
#let plan = json(bytes(sys.inputs.plan))
#let fonts = plan.fonts
#let thin = 0.5pt + black
#set document(title: "座次图", date: none)
#set page(paper: "a4", flipped: true, margin: (x: 14mm, top: 13mm, bottom: 12mm))
#set text(lang: "zh", region: "cn", font: fonts.song, size: 11pt)
#set par(spacing: 0.6em)

#align(center, { text(font: fonts.title, size: 18pt, plan.title); linebreak(); v(1mm); text(size: 11pt, "座次图　" + plan.day) })
#v(4mm)
#let across = calc.max(1, ..plan.rows.map(row => row.len()))
#let called(name) = {
  let parts = name.split("（")
  parts.first()
  if parts.len() > 1 { linebreak(); text(size: 7.5pt, "（" + parts.last()) }
}
#let seat(name) = box(width: 100%, height: 11mm, stroke: thin, align(center + horizon, called(name)))
#align(center, block(width: 70%, {
  text(font: fonts.hei)[主席台]
  v(1mm)
  if plan.front.len() > 0 { grid(columns: (1fr,) * plan.front.len(), column-gutter: 1.5mm, ..plan.front.map(seat)) }
}))
#v(6mm)
#grid(
  columns: (auto,) + (1fr,) * across, column-gutter: 1.5mm, row-gutter: 2.5mm, align: horizon,
  ..plan.rows.enumerate().map(((number, row)) => (
    text(size: 9pt)[第 #(number + 1) 排], ..row.map(seat), ..range(across - row.len()).map(_ => []),
  )).flatten(),
)
#if plan.guests.len() > 0 { v(4mm); text(font: fonts.hei)[列席：]; plan.guests.join("、") }

// 桌签: two on a page, each printed on both sides of its fold, to be cut and folded.
#let cards = json(bytes(sys.inputs.cards))
#let fonts = cards.fonts
#set document(title: "桌签", date: none)
#set page(paper: "a4", margin: 0pt)
#set text(lang: "zh", region: "cn", font: fonts.hei)
#set block(spacing: 0pt)

// 陈小满（东坡村） is told apart below the name; two characters are set apart as on official cards
#let big(name) = if name.clusters().len() == 2 { name.clusters().join(h(0.8em)) } else { name }
#let side(name) = block(width: 210mm, height: 74.25mm, align(center + horizon, layout(room => {
  let parts = name.split("（")
  let word = big(parts.first())
  let wide = measure(text(size: 96pt, word)).width
  text(size: 96pt * calc.min(1, 180mm / wide), word)
  if parts.len() > 1 { linebreak(); text(size: 20pt, "（" + parts.last()) }
})))
#let fold = line(length: 210mm, stroke: (paint: luma(170), thickness: 0.3pt, dash: "dashed"))
#let cut = line(length: 210mm, stroke: 0.4pt + luma(120))
#let card(name) = { rotate(180deg, side(name)); fold; side(name) }
#for (number, name) in cards.names.enumerate() {
  if number > 0 { if calc.even(number) { pagebreak() } else { cut } }
  card(name)
}

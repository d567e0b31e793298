// The codes of the homes' doors: A4, six labels with lines to cut along.
#let labels = json(bytes(sys.inputs.labels))
#let fonts = json(bytes(sys.inputs.fonts))
#set document(title: "代表之家门牌码", date: none)
#set page(paper: "a4", margin: 0pt)
#set text(lang: "zh", region: "cn", font: fonts.hei, size: 11pt, fill: rgb("#1c2124"), cjk-latin-spacing: none)
#set block(spacing: 0pt)

#let fit(words, size) = layout(room => {
  let wide = measure(text(font: fonts.song, size: size, weight: "semibold", words)).width
  text(font: fonts.song, size: size * calc.min(1, room.width / wide * 0.99), weight: "semibold", words)
})
#let label(one) = block(width: 105mm, height: 99mm, inset: 6mm, align(center, {
  text(size: 10pt, fill: rgb("#474e53"), tracking: 2pt, one.town)
  v(2.5mm)
  fit(one.home, 17pt)
  v(3mm)
  image(bytes(one.code), format: "svg", width: 54mm)
  v(1.5mm)
  text(size: 14pt, weight: "bold", fill: rgb("#17566a"), "找代表，扫一扫")
  v(2mm)
  text(size: 9pt, fill: rgb("#474e53"), "哪天接待、谁在等您，不用登录")
}))
#grid(columns: (105mm, 105mm), rows: 99mm, stroke: (paint: rgb("#c6c2b6"), thickness: 0.3pt, dash: "dashed"), ..labels.map(label))

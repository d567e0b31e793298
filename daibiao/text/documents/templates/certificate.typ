// Certificates, each on a framed landscape page. The words come in as the data of a paper.
#let paper = json(bytes(sys.inputs.paper))
#let red = rgb("#" + paper.sheet.red)
#let words(runs) = for run in runs { run.text }
#let frame(inset, width) = place(center + horizon, rect(
  width: 100% - 2 * inset, height: 100% - 2 * inset, stroke: width + red,
))

#set document(title: paper.plain_title, author: paper.author, date: none)
#set page(
  paper: "a4", flipped: true, margin: (x: 38mm, top: 40mm, bottom: 30mm),
  background: { frame(12mm, 3pt); frame(14.5mm, 0.75pt) },
)
#set text(lang: "zh", region: "cn", font: paper.fonts.kai, size: 22pt, cjk-latin-spacing: none)
#set par(leading: 20pt, spacing: 20pt, justify: true)

#for (number, part) in paper.parts.enumerate() {
  if number > 0 { pagebreak() }
  align(center, {
    text(font: paper.fonts.title, weight: "bold", size: 44pt, fill: red, tracking: 10pt, part.title.map(words).join())
    for subtitle in part.subtitles { par(text(size: 18pt, words(subtitle))) }
  })
  v(10mm)
  par(words(part.addressee))
  for given in part.blocks { par(first-line-indent: (amount: 2em, all: true), words(given.runs)) }
  v(1fr)
  let lines = (part.signature.issuer, part.signature.issued_on, ..part.postscripts)
  align(right, box(align(center, text(size: 18pt, lines.map(words).join(linebreak())))))
}

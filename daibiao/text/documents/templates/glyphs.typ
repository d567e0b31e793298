// Each character on a page of its own, as the text of an official paper would show it.
#let given = json(bytes(sys.inputs.glyphs))
#set page(width: 20pt, height: 24pt, margin: 2pt)
#set text(font: given.fonts, size: 16pt)
#for (number, sign) in given.signs.enumerate() {
  if number > 0 { pagebreak() }
  sign
}

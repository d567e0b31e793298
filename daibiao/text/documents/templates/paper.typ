// An official paper. Every length and font comes in as data; nothing is pasted into this text.
#import "paper_text.typ": part-of, pitch, with-notes, with-type, words
#let paper = json(bytes(sys.inputs.paper))
#let sheet = paper.sheet
#let fonts = paper.fonts

#set document(title: paper.plain_title, author: paper.author, date: none)
#show: with-type.with(sheet, fonts)
#show: with-notes.with(sheet)

#let folio(number) = {
  set text(font: fonts.song, size: sheet.folio_size * 1pt, tracking: 0pt, ..pitch(18, sheet.folio_size))
  let outer = if calc.odd(number) { right } else { left }
  block(width: 100%, inset: (x: sheet.folio_size * 1pt), align(outer, [— #number —]))
}
#set page(
  width: sheet.width * 1pt, height: sheet.height * 1pt,
  margin: (
    top: sheet.top * 1pt, bottom: sheet.bottom * 1pt,
    left: sheet.inner * 1pt, right: sheet.outer * 1pt,
  ),
  footer-descent: sheet.folio_drop * 1pt - 9pt,
  footer: context align(top, folio(counter(page).get().first())),
)

#let imprint(given) = {
  set text(size: sheet.imprint_size * 1pt, tracking: 0pt, ..pitch(24, sheet.imprint_size))
  let thick = line(length: 100%, stroke: sheet.rule * 1pt)
  let inner = sheet.imprint_size * 1pt
  thick
  let rows = given.rows.map(row => par(hanging-indent: 3 * inner, words(row)))
  if given.is_printed { rows.push([#given.printed_by #h(1fr) #words(given.printed_on)]) }
  rows.map(row => block(width: 100%, inset: (x: inner), row)).join(line(length: 100%, stroke: sheet.thin_rule * 1pt))
  thick
}
// as much room is kept behind the text as it takes: where there is none, both go to the next page
#let at-the-foot(made) = {
  context block(width: 100%, height: measure(width: (sheet.width - sheet.inner - sheet.outer) * 1pt, made).height, breakable: false)
  place(bottom, made)
}

// a turned page has its gutter at the top
#let on-its-pages(part) = if part.is_landscape {
  page(flipped: true, margin: (
    top: sheet.inner * 1pt, bottom: sheet.outer * 1pt, left: sheet.bottom * 1pt, right: sheet.top * 1pt,
  ), part-of(part, sheet, fonts))
} else { part-of(part, sheet, fonts) }

#paper.parts.map(on-its-pages).join(pagebreak(weak: true))
#if paper.imprint != none { at-the-foot(imprint(paper.imprint)) }

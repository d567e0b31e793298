// A part of a bound volume: its cover and contents, or some leaves.
// Every length, font and word comes in as data.
#import "form_page.typ": form-head, form-page
#import "paper_text.typ": part-of, picture-of, with-notes, with-type
#import "register_tables.typ": register-tables
#let volume = json(bytes(sys.inputs.volume))
#let (fonts, sheet) = (volume.fonts, volume.sheet)

#set document(title: volume.title, date: none)
#set page(paper: "a4", margin: (x: sheet.side * 1mm, y: sheet.top * 1mm), footer-descent: 2mm)
#set text(
  lang: "zh", region: "cn", font: fonts.song, size: sheet.size * 1pt, cjk-latin-spacing: none,
  top-edge: 0.88em, bottom-edge: -0.12em, hyphenate: false,
)
#set par(leading: (sheet.pitch - sheet.size) * 1pt, spacing: 0pt)
// Headings only make bookmarks, which tell the page on which each leaf begins.
#show heading: none
#show: with-notes.with(volume.paper_sheet)

#let text-of(parts) = with-type(volume.paper_sheet, fonts, {
  counter(footnote).update(0)
  parts.map(part => part-of(part, volume.paper_sheet, fonts, has-bookmarks: false)).join(pagebreak(weak: true))
})

#let sheet-of(given) = {
  form-head(given, fonts)
  table(
    columns: (sheet.label * 1fr, (sheet.columns / 2 - sheet.label) * 1fr) * 2, stroke: 0.5pt + black,
    inset: (x: sheet.inset * 1mm, y: (sheet.gap + sheet.pitch - sheet.size) / 2 * 1pt),
    ..given.cells.map(cell => table.cell(
      colspan: if cell.wide > sheet.columns / 2 { 3 } else { 1 },
      align: horizon + if cell.is_label { center } else { left },
      if cell.is_label { text(font: fonts.hei, cell.text) } else { cell.text },
    )),
  )
  for row in given.photos {
    let across = given.photos.first().len()
    block(width: 100%, above: sheet.photo_gap * 1mm, breakable: false, align(center, grid(
      columns: (100% / across,) * row.len(), row-gutter: 1.5mm, inset: (x: 1mm),
      ..row.map(photo => align(bottom, picture-of(photo.picture))),
      ..row.map(photo => text(size: sheet.caption * 1pt, photo.caption)),
    )))
  }
  if given.news != none {
    if given.photos.len() > 0 { pagebreak() } else { v(5mm) }
    text-of(given.news)
  }
  for scan in given.scans {
    pagebreak()
    block(below: 4mm, text(font: fonts.hei, size: 12pt, scan.caption))
    align(center, picture-of(scan.picture))
  }
}

#if volume.cover != none {
  let cover = volume.cover
  page(align(center, {
    v(55mm)
    text(font: fonts.title, weight: "bold", size: 26pt, cover.owner)
    v(16mm)
    text(font: fonts.title, weight: "bold", size: 42pt, cover.title)
    v(14mm)
    text(font: fonts.hei, size: 20pt, cover.subtitle)
    v(1fr)
    set par(leading: 14pt)
    text(size: 15pt, cover.lines.join("\n"))
    v(35mm)
  }))
  if volume.contents.len() > 0 { page({
    block(width: 100%, below: 7mm, align(center, text(
      font: fonts.title, weight: "bold", size: 20pt, "目　录",
    )))
    for line in volume.contents {
      set text(size: (13pt, 12pt, 10.5pt).at(line.level - 1))
      set text(font: fonts.hei) if line.level == 1
      block(
        width: 100%, above: (16pt, 10pt, 7pt).at(line.level - 1), sticky: line.level == 1,
        inset: (left: (line.level - 1) * 7mm),
        if line.leaf == none { line.text + h(1fr) + text(size: 10.5pt, line.note) } else {
          link(line.link, {
            line.text
            box(width: 1fr, inset: (x: 1mm), repeat(gap: 2pt, "."))
            str(line.page)
          })
        },
      )
    }
  }) }
}

#for (at, leaf) in volume.leaves.enumerate() {
  let footer = if volume.has_footer {
    text(size: 9pt, grid(
      columns: (1fr, auto, 1fr), leaf.part, context [— #counter(page).display() —],
    ))
  }
  let is-wide = leaf.kind == "register"
  let margin = if is-wide {
    (x: leaf.data.side * 1mm, top: leaf.data.top * 1mm, bottom: leaf.data.bottom * 1mm)
  } else { (x: sheet.side * 1mm, y: sheet.top * 1mm) }
  page(flipped: is-wide, margin: margin, footer: footer, {
    if at == 0 { counter(page).update(volume.pages_before + 1) }
    if leaf.is_first { heading(str(at)) }
    if is-wide { register-tables(leaf.data, fonts) }
    else if leaf.kind == "form" { form-page(leaf.data, sheet, fonts) }
    else if leaf.kind == "sheet" { sheet-of(leaf.data) }
    else { text-of(leaf.data) }
    if at == volume.leaves.len() - 1 {
      context [#metadata((
        first: query(heading).map(mark => counter(page).at(mark.location()).first()),
        last: counter(page).final().first(),
      ))<pages>]
    }
  })
}

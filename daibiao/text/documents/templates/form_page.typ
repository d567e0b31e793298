// One ruled form, and its title.
#let form-head(form, fonts) = {
  align(center, text(font: fonts.title, weight: "bold", size: 18pt, form.title))
  v(4mm)
  block(width: 100%, below: 1.5mm, { form.under.at(0); h(1fr); form.under.at(1) })
}
#let form-page(form, sheet, fonts) = {
  set text(top-edge: sheet.size * 0.88pt, bottom-edge: -sheet.size * 0.12pt)
  form-head(form, fonts)
  table(
    columns: (1fr,) * sheet.columns,
    rows: form.rows.map(row => row.points * 1pt),
    inset: (x: sheet.inset * 1mm, y: 0pt),
    stroke: 0.5pt + black,
    ..for row in form.rows {
      for cell in row.cells {
        let words = text(size: cell.size * 1pt, cell.text)
        (table.cell(
          colspan: cell.wide, align: horizon + if cell.is_label { center } else { left },
          if cell.is_label { text(font: fonts.hei, words) } else { words },
        ),)
      }
    },
  )
  if form.signs.len() > 0 {
    v(5mm)
    grid(columns: (1fr,) * form.signs.len(), ..form.signs)
  }
}

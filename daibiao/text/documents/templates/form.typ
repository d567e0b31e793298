// Ruled forms, each on a page of its own. Every length and font comes in as data; nothing is pasted into this text.
#import "form_page.typ": form-page
#let given = json(bytes(sys.inputs.form))
#let sheet = given.sheet
#let fonts = given.fonts

#set document(title: given.pages.first().title, date: none)
#set page(paper: "a4", margin: (x: sheet.side * 1mm, y: sheet.top * 1mm))
#set text(
  lang: "zh", region: "cn", font: fonts.song, size: sheet.size * 1pt, cjk-latin-spacing: none,
)
#set par(leading: (sheet.pitch - sheet.size) * 1pt, spacing: 0pt, justify: false)

#for (number, form) in given.pages.enumerate() {
  if number > 0 { pagebreak() }
  form-page(form, sheet, fonts)
}

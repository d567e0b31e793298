// A book of the office on A4 across. Every length, font and word comes in as data.
#import "register_tables.typ": register-tables
#let book = json(bytes(sys.inputs.book))
#let fonts = book.fonts

#set document(title: book.title, date: none)
#set text(
  lang: "zh", region: "cn", font: fonts.song, size: 10.5pt, cjk-latin-spacing: none,
  hyphenate: false,
)
#set text(top-edge: 0.88em, bottom-edge: -0.12em)
#set par(leading: 0.22em, spacing: 0.22em, linebreaks: "simple")
#set page(
  width: book.width * 1mm, height: book.height * 1mm,
  margin: (x: book.side * 1mm, top: book.top * 1mm, bottom: book.bottom * 1mm),
  footer: context align(center, text(size: 9pt)[
    第 #counter(page).display() 页　共 #counter(page).final().first() 页
  ]),
)

#register-tables(book, fonts)

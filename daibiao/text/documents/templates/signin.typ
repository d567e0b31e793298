// The sign-in sheet of one happening: signed on paper, typed in later, or signed by the code.
#let sheet = json(bytes(sys.inputs.sheet))
#let fonts = sheet.fonts
#let thin = 0.5pt + black
#let across = 3

#set document(title: sheet.title + " 签到表", author: sheet.office, date: none)
#set text(lang: "zh", region: "cn", font: fonts.song, size: 11pt)
#set page(
  paper: "a4", margin: (x: 18mm, top: 16mm, bottom: 18mm),
  footer: context align(center, text(size: 9pt)[
    第 #counter(page).get().first() 页，共 #counter(page).final().first() 页
  ]),
)
#set par(leading: 0.55em, spacing: 0.8em)

#align(center, {
  text(size: 12pt, sheet.office)
  v(0mm)
  text(font: fonts.title, size: 20pt)[签#h(0.6em)到#h(0.6em)表]
})
#v(2mm)
#let heading = {
  set text(size: 12pt)
  grid(columns: (auto, 1fr), column-gutter: 0.3em, row-gutter: 0.75em,
    [会议活动：], text(font: fonts.hei, sheet.title),
    [时　　间：], sheet.day,
    [地　　点：], if sheet.place == "" { box(width: 100%, stroke: (bottom: thin), height: 1em) } else { sheet.place },
    [应　　到：], if sheet.expected == 0 { [#box(width: 16mm, stroke: (bottom: thin)) 人] } else { [#sheet.expected 人] },
  )
}
#if sheet.code == "" { heading } else {
  grid(columns: (1fr, 34mm, 28mm), column-gutter: 2mm, align: bottom, heading,
    align(right, text(size: 9pt)[手机扫码签到，\ 或在下面签名，\ 一样算，只算一次。]),
    image(bytes(sheet.code), format: "svg", width: 28mm),
  )
}
#v(4mm)

// 陈小满（东坡村） goes under the name: two of one name are told apart where they sign
#let called(name) = {
  let parts = name.split("（")
  text(size: 12pt, parts.first())
  if parts.len() > 1 { linebreak(); text(size: 8pt, "（" + parts.last()) }
}
#let cell(name) = (align(center + horizon, called(name)), [])
#let rows(party) = {
  let cells = party.names.map(cell).flatten()
  let missing = calc.rem(across - calc.rem(party.names.len(), across), across)
  cells + range(missing * 2).map(_ => [])
}
#table(
  columns: (auto, 1fr) * across, stroke: thin, rows: auto, inset: (x: 5pt, y: 0pt),
  table.header(..range(across).map(_ => (
    align(center + horizon, block(height: 7mm, align(horizon, text(font: fonts.hei)[姓　名]))),
    align(center + horizon, text(font: fonts.hei)[签　到]),
  )).flatten()),
  ..sheet.parties.map(party => (
    table.cell(colspan: across * 2, fill: luma(238), block(
      height: 6.5mm, sticky: true, align(horizon, text(font: fonts.hei)[#party.name　#party.names.len() 人]),
    )),
    ..rows(party).enumerate().map(((index, body)) => if calc.even(index) {
      block(height: 10.5mm, width: 18mm, align(center + horizon, body))
    } else { body }),
  )).flatten(),
)
#v(3mm)
#block(breakable: false, width: 100%)[
  实到#box(width: 16mm, stroke: (bottom: thin))人　请假#box(width: 16mm, stroke: (bottom: thin))人　缺席#box(width: 16mm, stroke: (bottom: thin))人
  #h(1fr) 登记人#box(width: 30mm, stroke: (bottom: thin))
]

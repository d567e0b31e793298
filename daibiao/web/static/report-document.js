/* 代表之家 report-document.js: the nodes of a paper, as the server stores them (drafts/schema.py).
   The server names a place in the paper by its offset in the plain text, in which a row is a line. */
(function () {
  "use strict";
  const { Schema, tableNodes } = window.ProseMirror;
  const paper = document.getElementById("paper");
  const TAGS = { title: "h1", heading1: "h2", heading2: "h3", heading3: "h4", heading4: "h5" };
  const CLASSES = {
    note: "footnote",
    subtitle: "by",
    addressee: "flush",
    attachment: "attached",
    issuer: "sign",
    issued_on: "sign",
  };
  const DOTS_PER_MILLIMETRE = 3.3;
  const chipNames = {};

  function chipDOM({ code, text }) {
    const name = chipNames[code] || "台账";
    const href = paper.dataset.evidence.replace("CODE", encodeURIComponent(code));
    const label = `${text}，${name}，看依据`;
    return [
      "a",
      { class: "fig", href, tabindex: "0", title: name, "aria-label": label, "data-code": code },
      text,
    ];
  }

  function pictureDOM({ key, width }) {
    const src = paper.dataset.picture.replace("KEY", key);
    return ["img", { src, width: Math.round(width * DOTS_PER_MILLIMETRE), alt: "图片" }];
  }

  /* Return the part of a spec by which a node or a mark keeps its attributes on the clipboard. */
  function drawnAs(name, draw) {
    const carrier = `data-${name}-attrs`;
    return {
      toDOM({ attrs }) {
        const [tag, attributes, ...content] = draw(attrs);
        return [tag, { ...attributes, [carrier]: JSON.stringify(attrs) }, ...content];
      },
      parseDOM: [{ tag: `[${carrier}]`, getAttrs: (dom) => JSON.parse(dom.getAttribute(carrier)) }],
    };
  }

  const optional = (...names) => Object.fromEntries(names.map((name) => [name, { default: null }]));
  const atom = (name, attrs, draw) => ({
    group: "inline",
    inline: true,
    atom: true,
    selectable: false,
    attrs: optional(...attrs),
    leafText: (node) => (name === "chip" ? node.attrs.text : ""),
    ...drawnAs(name, draw),
  });
  /* Only the server reads these. They travel with their words through moves, splits and undo. */
  const field = (name, attrs) => ({
    attrs: optional("id", "size", ...attrs),
    inclusive: false,
    excludes: "",
    ...drawnAs(name, () => ["span", {}, 0]),
  });

  const tables = tableNodes({
    tableGroup: "block",
    cellContent: "inline*",
    cellAttributes: { padding: { default: 0 } },
  });
  const schema = new Schema({
    nodes: {
      doc: { content: "block+" },
      paragraph: {
        group: "block",
        content: "inline*",
        attrs: { kind: { default: "body" }, ...optional("recipe", "origin") },
        ...drawnAs("paragraph", ({ kind }) => [
          TAGS[kind] || "p",
          { class: CLASSES[kind], "data-kind": kind },
          0,
        ]),
      },
      table: {
        ...tables.table,
        attrs: { kind: { default: "row" }, ...optional("widths") },
        ...drawnAs("table", ({ kind, widths }) => [
          "table",
          { class: kind === "bar" ? "bars" : null },
          ["colgroup", ...(widths || []).map((width) => ["col", { width: `${width}%` }])],
          ["tbody", 0],
        ]),
      },
      table_row: {
        ...tables.table_row,
        content: "table_cell*",
        attrs: optional("recipe", "origin"),
      },
      table_cell: tables.table_cell,
      text: { group: "inline" },
      chip: atom("chip", ["code", "text", "per"], chipDOM),
      picture: atom("picture", ["key", "width"], pictureDOM),
      footnote: atom("footnote", [], () => ["sup", {}]),
      join: atom("join", ["side"], () => ["span", {}]),
      /* The server's marks 【待核】 and 【去年的事，请核】, drawn as one small dot. */
      flag: atom("flag", ["text"], ({ text }) => [
        "span",
        { class: "flag", title: text.slice(1, -1) },
      ]),
    },
    marks: {
      place: field("place", ["before", "is_left", "blank", "link", "is_held"]),
      link: field("link", [
        ...["key", "linker", "operands", "formula"],
        ...["has_filled", "is_unread", "is_in_bulk"],
      ]),
    },
  });

  /* Return a document's JSON without the attributes that say nothing; they would triple a list. */
  const serialize = (doc) =>
    JSON.stringify(doc, (key, value) => {
      const isDefault = value === { colspan: 1, rowspan: 1, padding: 0 }[key];
      return value === null || isDefault ? undefined : value;
    });

  /* Return for each row its columns: a cell with its offset, unless a span covers the place. */
  function placesOf(table) {
    const rows = Array.from({ length: table.childCount }, () => []);
    table.forEach((row, _, top) => {
      let left = 0;
      row.forEach((cell, offset) => {
        while (rows[top][left]) left += 1;
        const { colspan, rowspan, padding } = cell.attrs;
        for (const places of rows.slice(top, top + rowspan))
          for (let right = 0; right < Math.max(1, colspan - padding); right += 1)
            places[left + right] = { isCovered: true };
        rows[top][left] = { cell, offset };
      });
    });
    return rows.map((places) => Array.from(places, (place) => place || {}));
  }

  const hasContent = ({ cell, isCovered }) =>
    isCovered || cell?.children.some((child) => !child.isText || child.text.trim());

  const blocksByDoc = new WeakMap();

  /* Return the paragraphs and table rows as the server numbers them: without the empty ones. */
  function blocksOf(doc) {
    if (blocksByDoc.has(doc)) return blocksByDoc.get(doc);
    const blocks = [];
    doc.forEach((node, pos) => {
      const { kind } = node.attrs;
      if (node.isTextblock) {
        blocks.push({ node, pos, kind, places: [{ cell: node, offset: -1 }] });
        return;
      }
      const rows = placesOf(node);
      node.forEach((row, offset, index) =>
        blocks.push({ node: row, pos: pos + 1 + offset, kind, places: rows[index] }),
      );
    });
    const filled = blocks.filter((block) => block.places.some(hasContent));
    blocksByDoc.set(doc, filled);
    return filled;
  }

  /* Return for each character of the server's plain text its [from, to] in the document. */
  function characterPositions(doc) {
    return blocksOf(doc).flatMap(({ node, pos, places }) => {
      const characters = [];
      let at = pos + 1;
      places.forEach(({ cell, offset }, column) => {
        if (column) characters.push(["\t", at, at]);
        cell?.forEach((child, inner) => {
          at = pos + offset + inner + 2;
          for (const character of child.text || "")
            characters.push([character, at, (at += character.length)]);
          for (const character of child.attrs.text || "") characters.push([character, at, at + 1]);
        });
        if (cell) at = pos + 1 + offset + cell.nodeSize;
      });
      const isBlank = (entry) => entry && " \u3000\u00a0".includes(entry[0]);
      while (isBlank(characters[0])) characters.shift();
      while (isBlank(characters[characters.length - 1])) characters.pop();
      const end = pos + node.nodeSize - 1;
      return [...characters.map((entry) => entry.slice(1)), [end, end]];
    });
  }

  window.daibiao.reportDocument = { schema, chipNames, serialize, blocksOf, characterPositions };
})();

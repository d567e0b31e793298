/* 代表之家 report-document.js: a report as a ProseMirror document.
   The server speaks in lines, [kind, text with tokens, recipe], and in offsets of the plain text. */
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
  const TOKENS =
    /【((?:\\.|[^【】#\\\n])*)#([a-z0-9_]+\.[^\s【】#/]+)(?:\/([万亿]))?】|(【图片#[0-9a-f]{16}\/\d+】|【(?:注|并左|并上)#】)|(【(?:去年的事，请核|待核)】)/g;
  const escapeMarkup = (text) => text.replace(/[【】#\\]/g, "\\$&");
  const unescapeMarkup = (text) => text.replace(/\\([【】#\\])/g, "$1");
  const DOTS_PER_MILLIMETRE = 3.3;
  const JOIN_LEFT = "【并左#】";
  const JOIN_UP = "【并上#】";
  const factNames = {};

  function factDOM({ attrs }) {
    const name = factNames[attrs.code] || "台账";
    const href = paper.dataset.evidence.replace("CODE", encodeURIComponent(attrs.code));
    return [
      "a",
      {
        class: "fig",
        href,
        tabindex: "0",
        title: name,
        "aria-label": `${attrs.text}，${name}，看依据`,
        "data-code": attrs.code,
        "data-per": attrs.per,
      },
      attrs.text,
    ];
  }

  function insetDOM({ attrs }) {
    const picture = /#(\w+)\/(\d+)/.exec(attrs.token);
    if (!picture)
      return [attrs.token === "【注#】" ? "sup" : "span", { "data-inset": attrs.token }];
    const src = paper.dataset.picture.replace("KEY", picture[1]);
    return [
      "img",
      {
        "data-inset": attrs.token,
        src,
        width: Math.round(picture[2] * DOTS_PER_MILLIMETRE),
        alt: "图片",
      },
    ];
  }

  function paragraphDOM({ attrs }) {
    const recipe = attrs.recipe && JSON.stringify(attrs.recipe);
    return [
      TAGS[attrs.kind] || "p",
      { class: CLASSES[attrs.kind], "data-kind": attrs.kind, "data-recipe": recipe },
      0,
    ];
  }

  function atom(attrs, toDOM, tag, getAttrs, leafText) {
    return {
      group: "inline",
      inline: true,
      atom: true,
      selectable: false,
      attrs,
      toDOM,
      leafText,
      parseDOM: [{ tag, getAttrs }],
    };
  }

  /* `padding` is how many of a cell's columns only fill up a short row, and are no merge. */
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
        toDOM: paragraphDOM,
        attrs: { kind: { default: "body" }, recipe: { default: null } },
        parseDOM: [
          {
            tag: "p, h1, h2, h3, h4, h5",
            getAttrs: (dom) => ({
              kind: dom.dataset.kind || "body",
              recipe: JSON.parse(dom.dataset.recipe || "null"),
            }),
          },
        ],
      },
      ...tables,
      table: {
        ...tables.table,
        attrs: { kind: { default: "row" }, widths: { default: [] } },
        toDOM: ({ attrs }) => [
          "table",
          { class: attrs.kind === "bar" ? "bars" : null },
          ["colgroup", ...attrs.widths.map((width) => ["col", { width: `${width}%` }])],
          ["tbody", 0],
        ],
        parseDOM: [
          {
            tag: "table",
            getAttrs: (dom) => ({ kind: dom.classList.contains("bars") ? "bar" : "row" }),
          },
        ],
      },
      text: { group: "inline" },
      fact: atom(
        { code: {}, text: {}, per: { default: "" } },
        factDOM,
        "a[data-code]",
        (dom) => ({ code: dom.dataset.code, per: dom.dataset.per || "", text: dom.textContent }),
        (node) => node.attrs.text,
      ),
      inset: atom(
        { token: {} },
        insetDOM,
        "[data-inset]",
        (dom) => ({ token: dom.dataset.inset }),
        () => "",
      ),
      /* The server's marks 【待核】 and 【去年的事，请核】, drawn as one small dot. */
      flag: atom(
        { text: {} },
        ({ attrs }) => [
          "span",
          { class: "flag", "data-flag": attrs.text, title: attrs.text.slice(1, -1) },
        ],
        "[data-flag]",
        (dom) => ({ text: dom.dataset.flag }),
        () => "",
      ),
    },
  });

  /* Return the inline nodes of a text with tokens. */
  function parseLine(line) {
    const nodes = [];
    let at = 0;
    for (const match of line.matchAll(TOKENS)) {
      if (match.index > at) nodes.push(schema.text(line.slice(at, match.index)));
      if (match[2])
        nodes.push(
          schema.node("fact", {
            text: unescapeMarkup(match[1]),
            code: match[2],
            per: match[3] || "",
          }),
        );
      else
        nodes.push(
          match[4]
            ? schema.node("inset", { token: match[4] })
            : schema.node("flag", { text: match[5] }),
        );
      at = match.index + match[0].length;
    }
    return at < line.length ? [...nodes, schema.text(line.slice(at))] : nodes;
  }

  /* Return the spans of the cell at a place, and mark the places that it covers with null. */
  function takeSpans(rows, top, left) {
    let colspan = 1,
      rowspan = 1;
    while (rows[top][left + colspan] === JOIN_LEFT) colspan += 1;
    const covered = [JOIN_UP, ...Array(colspan - 1).fill(JOIN_LEFT)].join();
    while (rows[top + rowspan]?.slice(left, left + colspan).join() === covered) rowspan += 1;
    rows.slice(top, top + rowspan).forEach((cells) => cells.fill(null, left, left + colspan));
    return { colspan, rowspan };
  }

  /* The last cell of a short row spans the rest, so that the row is stored as it came. */
  function tableOf(kind, lines, fileWidths) {
    const rows = lines.map((line) => line.split("\t")),
      width = Math.max(...rows.map((cells) => cells.length));
    const rowOf = (cells, top) =>
      cells.flatMap((_, left) => {
        const text = cells[left];
        if (text === null) return [];
        const { colspan, rowspan } = takeSpans(rows, top, left),
          isLast = left + colspan === cells.length && rowspan === 1,
          padding = isLast ? width - cells.length : 0,
          attrs = { colspan: colspan + padding, rowspan, padding };
        return [schema.node("table_cell", attrs, parseLine(text))];
      });
    const index = fileWidths.findIndex((widths) => widths.length === width),
      [widths = []] = index < 0 || kind !== "row" ? [] : fileWidths.splice(index, 1);
    return schema.node(
      "table",
      { kind, widths },
      rows.map((cells, top) => schema.node("table_row", null, rowOf(cells, top))),
    );
  }

  function fromLines(lines) {
    const blocks = [],
      fileWidths = JSON.parse(paper.dataset.widths || "[]");
    let rows = [];
    lines.forEach(([kind, text, recipe], n) => {
      if (kind !== "row" && kind !== "bar") {
        blocks.push(schema.node("paragraph", { kind, recipe: recipe || null }, parseLine(text)));
        return;
      }
      rows.push(text);
      if (lines[n + 1]?.[0] !== kind) {
        blocks.push(tableOf(kind, rows, fileWidths));
        rows = [];
      }
    });
    return schema.nodes.doc.createAndFill(null, blocks);
  }

  function tokensOf(node) {
    const { text, code, per, token } = node.attrs;
    if (node.isLeaf)
      return code
        ? `【${escapeMarkup(text)}#${code}${per && "/" + per}】`
        : node.text || token || text;
    const parts = [];
    node.forEach((child) => parts.push(tokensOf(child)));
    return parts.join("");
  }

  /* Return for each row its places from the left: a cell with its offset, or a merge's token. */
  function placesOf(table) {
    const rows = Array.from({ length: table.childCount }, () => []);
    table.forEach((row, _, top) => {
      let left = 0;
      row.forEach((cell, offset) => {
        while (rows[top][left]) left += 1;
        const { colspan, rowspan, padding } = cell.attrs;
        rows.slice(top, top + rowspan).forEach((places, down) => {
          for (let right = 0; right < Math.max(1, colspan - padding); right += 1)
            places[left + right] = { token: right ? JOIN_LEFT : JOIN_UP };
          if (!down) places[left] = { cell, offset, token: tokensOf(cell) };
        });
      });
    });
    return rows.map((places) => Array.from(places, (place) => place || { token: "" }));
  }

  /* Return the paragraphs and table rows as the server numbers them: without the empty ones. */
  function blocksOf(doc) {
    const blocks = [];
    doc.forEach((node, pos) => {
      const { kind } = node.attrs;
      if (node.isTextblock) {
        const tokens = tokensOf(node);
        blocks.push({ node, pos, tokens, kind, places: [{ cell: node, offset: -1 }] });
        return;
      }
      const rows = placesOf(node);
      node.forEach((row, offset, index) => {
        const tokens = rows[index].map((place) => place.token).join("\t");
        blocks.push({ node: row, pos: pos + 1 + offset, tokens, kind, places: rows[index] });
      });
    });
    return blocks.filter((block) => block.tokens.trim());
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

  const toLines = (doc) =>
    blocksOf(doc).map(({ kind, tokens, node }) => [kind, tokens, node.attrs.recipe || null]);
  window.daibiao.reportDocument = {
    schema,
    factNames,
    parseLine,
    fromLines,
    toLines,
    blocksOf,
    characterPositions,
  };
})();

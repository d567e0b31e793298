/* 代表之家 report-pasting.js: what Word, WPS or a browser puts on the clipboard, as nodes of a paper.
   Words, headings and tables are kept; fonts, colours and pictures are not. */
(function () {
  "use strict";
  const { schema } = window.daibiao.reportDocument;
  const BLOCKS = /^(P|DIV|H[1-6]|LI|BR|SECTION|BLOCKQUOTE)$/;
  const MAX_SPAN = 100;
  const squeeze = (text) =>
    text
      .replace(/[\u200b\ufeff]/g, "")
      .replace(/(\w)\s*\n\s*(?=\w)/g, "$1 ")
      .replace(/\s*\n\s*/g, "")
      .replace(/\s+/g, " ")
      .trim();

  function paragraph(text) {
    const isPart = /^[一二三四五六七八九十]+、/.test(text),
      isSection = /^（[一二三四五六七八九十]+）/.test(text);
    const kind = isPart ? "heading1" : isSection ? "heading2" : "body";
    return schema.node("paragraph", { kind }, schema.text(text));
  }

  function cellOf(cell) {
    cell.querySelectorAll("p, br").forEach((part) => part.after("\u0001"));
    const text = cell.textContent.split("\u0001").map(squeeze).filter(Boolean).join(" "),
      [colspan, rowspan] = [cell.colSpan, cell.rowSpan || 1].map((n) => Math.min(n, MAX_SPAN));
    return schema.node("table_cell", { colspan, rowspan }, text ? schema.text(text) : null);
  }

  /* Return the table in a list, which is empty for one without cells. */
  function tableOf(table) {
    const rows = Array.from(table.rows, (row) =>
      schema.node("table_row", null, Array.from(row.cells, cellOf)),
    );
    return rows.some((row) => row.childCount) ? [schema.node("table", null, rows)] : [];
  }

  function blocksOfHtml(html) {
    /* Styles go before parsing: the page's security policy would report each of them. */
    const bare = html
      .replace(/<(style|xml)[^]*?<\/\1>|<link[^>]*>/gi, "")
      .replace(/<[a-z][^>]*>/gi, (tag) => tag.replace(/\sstyle=/gi, " data-style="));
    const blocks = [];
    let text = "";
    const flush = () => {
      if (squeeze(text)) blocks.push(paragraph(squeeze(text)));
      text = "";
    };
    (function walk(node) {
      if (node.nodeType === Node.TEXT_NODE) text += node.data;
      if (/^(SCRIPT|DEL)$/.test(node.nodeName)) return;
      if (node.nodeName === "TABLE" || BLOCKS.test(node.nodeName)) flush();
      if (node.nodeName === "TABLE") blocks.push(...tableOf(node));
      else node.childNodes.forEach(walk);
      if (BLOCKS.test(node.nodeName)) flush();
    })(new DOMParser().parseFromString(bare, "text/html").body);
    flush();
    return blocks;
  }

  /* Without a table the plain text says the same, and has Word's automatic numbers written out. */
  window.daibiao.pastedBlocks = function (clipboard) {
    const html = clipboard.getData("text/html"),
      plain = clipboard.getData("text/plain");
    if (/<table/i.test(html) || !plain) return blocksOfHtml(html);
    return plain
      .split(/[\r\n]+/)
      .map(squeeze)
      .filter(Boolean)
      .map(paragraph);
  };
})();

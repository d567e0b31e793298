/* 代表之家 report-pasting.js: what Word, WPS or a browser puts on the clipboard, as lines of a report.
   Words, headings and tables are kept; fonts, colours and pictures are not. */
(function () {
  "use strict";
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
    return [isPart ? "heading1" : isSection ? "heading2" : "body", text];
  }

  function tableLines(table) {
    const grid = Array.from(table.rows, () => []);
    Array.from(table.rows).forEach((row, top) => {
      let left = 0;
      for (const cell of row.cells) {
        while (grid[top][left] !== undefined) left += 1;
        cell.querySelectorAll("p, br").forEach((part) => part.after("\u0001"));
        const text = cell.textContent.split("\u0001").map(squeeze).filter(Boolean).join(" ");
        grid.slice(top, top + (cell.rowSpan || 1)).forEach((cells, down) => {
          for (let right = 0; right < Math.min(cell.colSpan, MAX_SPAN); right += 1)
            cells[left + right] = right ? "【并左#】" : down ? "【并上#】" : text;
        });
      }
    });
    return grid.map((cells) => ["row", cells.join("\t")]);
  }

  function linesOfHtml(html) {
    /* Styles go before parsing: the page's security policy would report each of them. */
    const bare = html
      .replace(/<(style|xml)[^]*?<\/\1>|<link[^>]*>/gi, "")
      .replace(/<[a-z][^>]*>/gi, (tag) => tag.replace(/\sstyle=/gi, " data-style="));
    const lines = [];
    let text = "";
    const flush = () => {
      if (squeeze(text)) lines.push(paragraph(squeeze(text)));
      text = "";
    };
    (function walk(node) {
      if (node.nodeType === Node.TEXT_NODE) text += node.data;
      if (/^(SCRIPT|DEL)$/.test(node.nodeName)) return;
      if (node.nodeName === "TABLE" || BLOCKS.test(node.nodeName)) flush();
      if (node.nodeName === "TABLE") lines.push(...tableLines(node));
      else node.childNodes.forEach(walk);
      if (BLOCKS.test(node.nodeName)) flush();
    })(new DOMParser().parseFromString(bare, "text/html").body);
    flush();
    return lines;
  }

  /* Without a table the plain text says the same, and has Word's automatic numbers written out. */
  window.daibiao.pastedLines = function (clipboard) {
    const html = clipboard.getData("text/html"),
      plain = clipboard.getData("text/plain");
    if (/<table/i.test(html) || !plain) return linesOfHtml(html);
    return plain
      .split(/[\r\n]+/)
      .map(squeeze)
      .filter(Boolean)
      .map(paragraph);
  };
})();

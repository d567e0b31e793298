/* 代表之家 typed-rows.js: moving, typing and pasting in a list, as in WPS. */
(function () {
  "use strict";
  const { table, rowOf, noteOf, cellsOf, cellOf, isUnsaved, open, close, whilePressed } =
      window.daibiao.typedCells,
    { connect, offer, post, save, drop, undo } = window.daibiao.typedSaving;
  const COMPOSING = 229, // the key code of any key that an input method takes
    WIDE = window.matchMedia("(min-width: 48rem)"),
    /* WPS quotes a cell that holds a line break, and doubles the quotes in it. */
    QUOTED_CELL = /^"((?:[^"]|"")*\n(?:[^"]|"")*)"$/;
  let emptyRow = null,
    firstColumn = "", // where the clerk began the row; Enter returns there
    isTabbing = false,
    isConnected = false,
    offeredFor = null;

  const isCell = (element) => element.matches?.("[data-typed] [data-cell]");
  const rows = () => Array.from(table().querySelectorAll("tr[data-seen]"));

  /* The first row is always empty. The one that was typed before moves down into the list. */
  function addEmptyRow(before) {
    const row = emptyRow.cloneNode(true);
    table().tBodies[0].prepend(row);
    open(row);
    before?.classList.remove("is-new");
    if (before) row.repeated = before.querySelectorAll("[data-repeated]");
    return row;
  }

  function start() {
    const pattern = table()?.querySelector(".is-new[hidden]");
    if (!pattern) return;
    emptyRow = pattern;
    pattern.remove();
    pattern.hidden = false;
    addEmptyRow();
  }
  start();
  /* The desk's buttons lead to the empty row. A phone has none, and gets the form. */
  if (emptyRow && window.location.hash === "#new-row") {
    if (WIDE.matches) window.addEventListener("load", () => cellsOf(rows()[0])[0]?.focus());
    else window.location.replace(document.getElementById("new-form").href);
  }
  document.addEventListener("htmx:afterSettle", start);

  function takeRepeated(row) {
    for (const former of row.repeated || []) {
      const cell = cellOf(row, former.dataset.cell);
      if (!cell.value) cell.value = cell.dataset.taken = former.value;
    }
    row.repeated = null;
  }

  function focusCell(row, name) {
    if (row) open(row);
    const cell = row && cellOf(row, name);
    cell?.focus();
    cell?.select();
    return Boolean(cell);
  }

  /* Goes to the same column in the nearest row above or below that has an input there. */
  function focusAlong(row, name, step) {
    const all = rows();
    for (let at = all.indexOf(row) + step; all[at]; at += step)
      if (all[at].querySelector(`[data-name="${name}"][data-open]`))
        return focusCell(all[at], name);
    return false;
  }

  async function offerHouseholds(row) {
    const deputy = cellOf(row, "deputy")?.value.trim();
    if (offeredFor === deputy) return;
    offeredFor = deputy;
    offer("head", []);
    if (!deputy) return;
    const found = await post(new URLSearchParams({ households_of: deputy }))
      .then((answer) => answer.json())
      .catch(() => null);
    if (found && offeredFor === deputy) offer("head", found.heads);
  }

  /* The first press on a cell selects its text, so that typing replaces it. */
  document.addEventListener("mousedown", (event) => {
    const place = event.target.closest?.("[data-typed] td[data-open]");
    if (!place || !WIDE.matches || event.button || place.contains(document.activeElement)) return;
    event.preventDefault();
    isTabbing = false;
    focusCell(rowOf(place), place.dataset.name);
  });

  document.addEventListener("focusin", (event) => {
    const cell = event.target;
    if (!isCell(cell)) return;
    const row = rowOf(cell);
    if (!isConnected) connect().catch(() => null); // without offers the cells still work
    isConnected = true;
    takeRepeated(row);
    cell.valueAtFocus = cell.value;
    const isBeginning = rowOf(event.relatedTarget) !== row || !(isTabbing || isUnsaved(row));
    if (isBeginning && row.contains(cell)) firstColumn = cell.dataset.cell;
    if (cell.dataset.cell === "head") offerHouseholds(row);
  });

  document.addEventListener("focusout", async (event) => {
    const row = rowOf(event.target);
    /* Turning to another window, to look something up, does not finish the row. */
    if (!row || rowOf(event.relatedTarget) === row || !document.hasFocus()) return;
    save(row);
    await whilePressed();
    if (row.isConnected && row === rows()[0] && (row.dataset.row || isUnsaved(row)))
      addEmptyRow(row);
    close(row);
  });

  function finishRow(row) {
    const name = firstColumn;
    save(row, true);
    if (row !== rows()[0]) focusAlong(row, name, 1) || focusCell(row, name);
    else if (row.dataset.row || isUnsaved(row)) focusCell(addEmptyRow(row), name);
  }

  /* Esc takes back what was typed since the cell was entered, and then all that is not saved. */
  function cancel(cell) {
    const row = rowOf(cell);
    if (cell.value === cell.valueAtFocus && row.dataset.row) cell.valueAtFocus = cell.defaultValue;
    cell.value = cell.valueAtFocus;
    cell.select();
    if (row.dataset.row && !row.isSending && !isUnsaved(row)) drop(row);
  }

  function move(cell, key) {
    const row = rowOf(cell),
      name = cell.dataset.cell,
      beside = (step) => cellsOf(row)[cellsOf(row).indexOf(cell) + step]?.dataset.cell,
      isAtStart = cell.selectionStart === 0,
      isAtEnd = cell.selectionEnd === cell.value.length,
      hasOneLine = !cell.value.includes("\n");
    if (!row.contains(cell)) return false;
    if (key === "ArrowUp" && (hasOneLine || isAtStart)) return focusAlong(row, name, -1);
    if (key === "ArrowDown" && (hasOneLine || isAtEnd)) return focusAlong(row, name, 1);
    if (key === "ArrowLeft" && isAtStart) return focusCell(row, beside(-1));
    return key === "ArrowRight" && isAtEnd && focusCell(row, beside(1));
  }

  document.addEventListener("keydown", (event) => {
    const cell = event.target,
      isPlain = !(event.shiftKey || event.altKey || event.ctrlKey);
    isTabbing = event.key === "Tab";
    if (!isCell(cell) || event.isComposing || event.keyCode === COMPOSING) return;
    const row = rowOf(cell),
      isEndOfNewRow = row === rows()[0] && cell === cellsOf(row).pop() && isUnsaved(row);
    if (event.key === "Enter" && (event.altKey || event.shiftKey)) {
      /* Saving would select the cell, and the second line would replace the first. */
      if (cell.matches("textarea"))
        cell.setRangeText("\n", cell.selectionStart, cell.selectionEnd, "end");
    } else if (event.key === "Enter" || (isTabbing && isPlain && isEndOfNewRow)) finishRow(row);
    else if (event.key === "Escape") cancel(cell);
    else if (!isPlain || !move(cell, event.key)) return;
    event.preventDefault();
  });

  /* Types copied rows into the stored ones from `first` on, and saves them as one step to undo. */
  function typeBlock(block, first, names) {
    const stored = rows().slice(rows().indexOf(first)),
      isOpen = (row, name) => row?.querySelector(`[data-name="${name}"][data-open]`),
      fits = (texts, at) => texts.every((text, to) => !text || isOpen(stored[at], names[to])),
      count = block.filter((texts) => texts.some(Boolean)).length;
    if (!block.every(fits))
      return window.alert("没有粘贴：从这一格起放不下，或者有不能改的格。新的记录请粘贴到第一行。");
    if (!window.confirm(`用粘贴的内容修改已有的${count}行吗？空格不改动。`)) return;
    block.forEach((texts, at) => {
      if (!texts.some(Boolean)) return;
      open(stored[at]);
      texts.forEach((text, to) => text && put(cellOf(stored[at], names[to]), text));
      stored[at].block = block;
      save(stored[at], true);
    });
  }

  function put(cell, text) {
    cell.value = cell.matches("textarea") ? text : text.replace(/\n/g, " ");
  }

  /* Cells without headings correct the stored rows beneath them. All others go to the import. */
  async function sendBlock(text, cell) {
    const form = document.querySelector("[data-paste]"),
      row = rowOf(cell),
      places = Array.from(row.querySelectorAll("td[data-name]")),
      beneath = places.slice(places.indexOf(cell.parentNode)).map((place) => place.dataset.name);
    form.elements.text.value = text;
    form.elements.beneath.value = beneath.join(".");
    window.daibiao.say("正在核对粘贴的内容");
    if (row.dataset.row) {
      const body = new URLSearchParams([...new FormData(form), ["onto", "1"]]),
        found = await fetch(form.action, { method: "POST", body })
          .then((answer) => answer.json())
          .catch(() => null);
      if (!found) return window.alert("没有粘贴：内容太多，或者没有连上。");
      if (found.rows) return typeBlock(found.rows, row, beneath);
    }
    form.submit();
  }

  document.addEventListener("paste", (event) => {
    const cell = event.target;
    if (!isCell(cell) || !cell.parentNode.matches("td")) return;
    const copied = event.clipboardData.getData("text/plain").replace(/\r\n?/g, "\n"),
      text = copied.replace(/\n$/, ""),
      quoted = QUOTED_CELL.exec(text),
      /* A sheet ends what it copies with a line break; other lines may be one cell's text. */
      isColumn = text.includes("\n") && (text !== copied || !cell.matches("textarea"));
    const isBlock = !quoted && (text.includes("\t") || isColumn);
    if (!isBlock && !quoted && text === copied) return;
    event.preventDefault();
    if (isBlock) return sendBlock(copied, cell);
    const words = quoted ? quoted[1].replace(/""/g, '"') : text,
      line = cell.matches("textarea") ? words : words.replace(/\n/g, " ");
    cell.setRangeText(line, cell.selectionStart, cell.selectionEnd, "end");
  });

  document.addEventListener("click", (event) => {
    if (event.target.closest("[data-undo]")) return undo();
    const button = event.target.closest("[data-typed] .book-note button"),
      row = rowOf(button);
    if (!row) return;
    if ("drop" in button.dataset) drop(row);
    else {
      const asked = Array.from(noteOf(row).querySelectorAll("[data-question]"));
      if (button.dataset.use) cellOf(row, button.dataset.use).value = button.value;
      else row.confirmed = [...(row.confirmed || []), ...asked.map((one) => one.dataset.question)];
      save(row, true);
    }
    if (row.isConnected && row.dataset.row) focusCell(row, firstColumn);
    else focusCell(rows()[0], firstColumn);
  });

  const hasUnsaved = () => Boolean(table()) && rows().some(isUnsaved);
  window.addEventListener("beforeunload", (event) => {
    if (!hasUnsaved()) return;
    event.preventDefault();
    event.returnValue = "";
  });
  /* A filter or a search replaces the list, and the typed rows with it. */
  document.addEventListener("htmx:beforeSwap", (event) => {
    if (event.detail.target.id === "list" && hasUnsaved())
      event.detail.shouldSwap = window.confirm("表里还有没保存的行，换一页就没有了。仍然要换吗？");
  });
})();

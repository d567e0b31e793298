/* 代表之家 typed-cells.js: the rows of a list that is typed into. They are text until they are entered.
   An input's defaultValue is what the server has, so a row has unsaved cells exactly where they differ. */
(function () {
  "use strict";
  let composition = null, // while an input method composes: a promise of its end
    press = null; // the same while a mouse button is down

  const table = () => document.querySelector("[data-typed]");
  const headingOf = (name) => table().tHead.querySelector(`[data-name="${name}"]`);
  const cellsOf = (row) => Array.from(row.querySelectorAll("td > [data-cell]"));
  const cellOf = (row, name) => inputsOf(row).find((cell) => cell.dataset.cell === name);
  const textOf = (place) => place.querySelector("span")?.textContent.trim() ?? "";
  const isPrivate = (cell) => "private" in cell.dataset;

  function noteOf(row) {
    return row.nextElementSibling?.matches(".book-note") ? row.nextElementSibling : null;
  }

  /* The row that an element belongs to, also from the note beneath it. */
  function rowOf(element) {
    const row = element?.closest?.("[data-typed] tbody tr");
    return row?.matches(".book-note") ? row.previousElementSibling : row?.closest("[data-seen]");
  }

  /* The row's cells, and those that its note asks for. */
  function inputsOf(row) {
    return [...cellsOf(row), ...(noteOf(row)?.querySelectorAll("[data-cell]") ?? [])];
  }

  const changedCells = (row) => inputsOf(row).filter((cell) => cell.value !== cell.defaultValue);

  /* A new row that holds only what it took from the one before is still empty. */
  function isUnsaved(row) {
    return changedCells(row).some((cell) => row.dataset.row || cell.value !== cell.dataset.taken);
  }

  /* A masked cell starts empty, and stays as it is unless something is typed. */
  function takeText(cell) {
    if (isPrivate(cell)) cell.placeholder = textOf(cell.parentNode);
    else cell.defaultValue = textOf(cell.parentNode);
  }

  /* The inputs have no name, so that the form around the table does not send them. */
  function open(row) {
    if (cellsOf(row).length) return;
    for (const place of row.querySelectorAll("[data-open]")) {
      const { name, heading, ...marks } = headingOf(place.dataset.name).dataset,
        cell = document.createElement("long" in marks ? "textarea" : "input");
      Object.assign(cell.dataset, marks, { cell: name });
      cell.setAttribute("aria-label", heading);
      cell.setAttribute("autocomplete", "off");
      if (!("long" in marks)) cell.setAttribute("list", listOf(name).id);
      takeText(place.appendChild(cell));
    }
  }

  /* Turns a stored row back into text, unless it is still worked on. */
  function close(row) {
    if (!row.dataset.row || isUnsaved(row) || rowOf(document.activeElement) === row) return;
    for (const cell of cellsOf(row)) cell.remove();
  }

  function listOf(name) {
    const id = `offered-${name}`;
    return (
      document.getElementById(id) ||
      document.body.appendChild(Object.assign(document.createElement("datalist"), { id }))
    );
  }

  function untilOneOf(target, names) {
    return new Promise((ended) => {
      for (const name of names)
        target.addEventListener(name, () => setTimeout(ended), { once: true });
    });
  }
  document.addEventListener("compositionstart", (event) => {
    composition = untilOneOf(event.target, ["compositionend", "blur"]);
  });
  document.addEventListener("pointerdown", () => {
    press = untilOneOf(window, ["pointerup", "pointercancel", "blur", "keydown"]);
  });

  /* Chromium drops a composition, and leaves its raw letters, if the cell or its list changes. */
  async function whileComposing() {
    for (let seen; composition !== seen;) await (seen = composition);
  }

  /* A click is lost if its target moves away before the button comes up. */
  const whilePressed = () => press;

  window.daibiao.typedCells = {
    ...{ table, rowOf, noteOf, cellsOf, cellOf, inputsOf, changedCells, listOf },
    ...{ isUnsaved, isPrivate, textOf, takeText, open, close, whileComposing, whilePressed },
  };
})();

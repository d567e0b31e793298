/* The county's sheet: move between cells as in WPS, and hand a pasted block to the server. */
(function () {
  "use strict";
  const form = document.getElementById("sheet");
  if (!form) return;
  const boxes = [...form.querySelectorAll("input[data-was]")];
  const isChanged = (box) => box.value.trim() !== box.dataset.was;
  let isSent = false;

  function neighbour(box, step) {
    const cell = box.closest("td");
    let row = cell.parentElement;
    while ((row = step > 0 ? row.nextElementSibling : row.previousElementSibling)) {
      const next = row.cells[cell.cellIndex].querySelector("input[data-was]");
      if (next) return next;
    }
    return null;
  }

  function beside(box, step) {
    const own = [...box.closest("tr").querySelectorAll("input[data-was]")];
    const edge = step > 0 ? box.selectionEnd === box.value.length : box.selectionStart === 0;
    return edge ? own[own.indexOf(box) + step] : null;
  }

  const MOVES = {
    Enter: (box, event) => neighbour(box, event.shiftKey ? -1 : 1) || box,
    ArrowDown: (box) => neighbour(box, 1),
    ArrowUp: (box) => neighbour(box, -1),
    ArrowRight: (box) => beside(box, 1),
    ArrowLeft: (box) => beside(box, -1),
  };

  form.addEventListener("keydown", (event) => {
    const box = event.target;
    if (!boxes.includes(box) || event.isComposing || event.keyCode === 229) return;
    if (event.key === "Escape") {
      box.value = box.dataset.was;
      box.classList.remove("is-changed");
    }
    const next = MOVES[event.key] && MOVES[event.key](box, event);
    if (!next) return;
    event.preventDefault();
    next.focus();
    next.select();
  });

  form.addEventListener("input", (event) => {
    if (boxes.includes(event.target)) {
      event.target.classList.toggle("is-changed", isChanged(event.target));
    }
  });

  form.addEventListener("paste", (event) => {
    const text = event.clipboardData.getData("text/plain");
    if (!boxes.includes(event.target)) return;
    const isMessage =
      !event.target.matches(".is-text") && /[\u4e00-\u9fff]{2}.*\d|\d\/\d/.test(text);
    if (!isMessage && !/[\t\n]/.test(text.trimEnd())) return;
    event.preventDefault();
    form.elements.block.value = text;
    form.elements.read_block.value = ""; // the same numbers in another row are new
    form.elements.at.value = event.target.name;
    form.requestSubmit();
  });

  form.addEventListener("dragover", (event) => event.preventDefault());
  form.addEventListener("drop", (event) => {
    if (!event.dataTransfer.files.length) return;
    event.preventDefault();
    form.elements.tables.files = event.dataTransfer.files;
    form.requestSubmit();
  });

  form.addEventListener("submit", () => (isSent = true));
  window.addEventListener("beforeunload", (event) => {
    if (!isSent && boxes.some(isChanged)) event.preventDefault();
  });
  const wrong = form.querySelector("[aria-invalid]");
  if (wrong) wrong.focus();
})();

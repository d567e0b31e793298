/* 代表之家 block-preview.js: a pasted block is checked again as soon as its columns change. */
(function () {
  "use strict";
  const form = document.querySelector("[data-block]"),
    check = () => form.querySelector("[data-check]").click();
  form.addEventListener("change", (event) => {
    if (event.target.matches("select")) check();
  });
  /* Enter ends a cell, as in the list; Alt+Enter would be a line break there too. */
  form.addEventListener("keydown", (event) => {
    const isEnter = event.key === "Enter" && !event.isComposing && !event.altKey;
    if (!isEnter || !event.target.matches("textarea")) return;
    event.preventDefault();
    check();
  });
})();

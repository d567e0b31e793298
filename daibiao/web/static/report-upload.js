/* 代表之家 report-upload.js: a file that is chosen or dropped is sent at once. */
(function () {
  "use strict";
  const zone = document.getElementById("way-in"),
    input = document.getElementById("file"),
    status = document.getElementById("reading");
  const DOWNLOAD_MS = 15000;

  function send() {
    if (!input.files.length) return;
    status.textContent = `正在读《${input.files[0].name}》，对照台账……`;
    input.form.requestSubmit();
    /* The page stays after a download, and the same file may be chosen again. */
    setTimeout(() => (status.textContent = ""), DOWNLOAD_MS);
  }

  input.addEventListener("click", () => (input.value = ""));
  input.addEventListener("change", send);
  window.addEventListener("pageshow", () => (status.textContent = ""));
  /* Anywhere on the page, since a browser would open a file that is dropped beside the zone. */
  document.addEventListener("dragover", (event) => {
    if (!event.dataTransfer.types.includes("Files")) return;
    event.preventDefault();
    zone.classList.add("is-over");
  });
  document.addEventListener("dragleave", () => zone.classList.remove("is-over"));
  document.addEventListener("drop", (event) => {
    const { files } = event.dataTransfer;
    if (!files.length) return;
    event.preventDefault();
    zone.classList.remove("is-over");
    if (files.length > 1) {
      status.textContent = "一次只能打开一个文件，请逐个拖入。";
      return;
    }
    input.files = files;
    send();
  });
})();

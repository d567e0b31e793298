/* 代表之家 lists.js: the arrow keys walk from the search box through what was found. */
(function () {
  "use strict";
  document.addEventListener("keydown", function (event) {
    if (event.key !== "ArrowDown" && event.key !== "ArrowUp") return;
    var here = event.target,
      hits = Array.prototype.slice.call(document.querySelectorAll("#hits a.hit"));
    var at = hits.indexOf(here),
      box = document.querySelector("[data-hits-input]");
    if (!hits.length || (at < 0 && here !== box)) return;
    event.preventDefault();
    var next = at + (event.key === "ArrowDown" ? 1 : -1);
    if (next < 0) box.focus();
    else if (next < hits.length) hits[next].focus();
  });
})();

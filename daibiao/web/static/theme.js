/* Before the first paint: what this device remembers about size, colour and keys; that scripts run. */
(function () {
  "use strict";
  var root = document.documentElement;
  root.setAttribute("data-script", "");
  try {
    document.querySelector(":focus-visible");
  } catch (unknown) {
    root.setAttribute("data-old-browser", "");
    var fallbacks = document.createElement("script");
    fallbacks.src = document.querySelector("[data-fallbacks]").getAttribute("data-fallbacks");
    document.head.appendChild(fallbacks);
  }
  ["size", "theme", "keys"].forEach(function (name) {
    try {
      var kept = localStorage.getItem(name);
      if (kept) root.setAttribute("data-" + name, kept);
    } catch (closed) {
      /* a browser that keeps nothing shows the standard */
    }
  });
})();

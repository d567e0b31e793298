/* Loaded by theme.js only in browsers without :focus-visible. Written in ES5, so that the oldest
   can still show the notice. Chromium 80 to 83 get margins in place of flex gaps. */
(function () {
  "use strict";

  function hasFlexGap() {
    var box = document.body.appendChild(document.createElement("div"));
    box.style.cssText = "display:flex;flex-direction:column;row-gap:1px;position:absolute";
    box.appendChild(document.createElement("div"));
    box.appendChild(document.createElement("div"));
    var height = box.scrollHeight;
    document.body.removeChild(box);
    return height > 0;
  }

  function isFlexItem(node) {
    if (node.nodeType === Node.TEXT_NODE) return node.data.trim() !== "";
    if (node.nodeType !== Node.ELEMENT_NODE) return false;
    var style = getComputedStyle(node);
    return style.display !== "none" && !/absolute|fixed/.test(style.position);
  }

  function setMargin(node, side, gap) {
    // Only the style map tells "auto" from a length; a margin of the page's own stays.
    if (
      node.computedStyleMap &&
      parseFloat(gap) &&
      String(node.computedStyleMap().get("margin-" + side)) === "0px"
    ) {
      node.style.setProperty("margin-" + side, gap);
    }
  }

  function fillGaps() {
    document.querySelectorAll("body *").forEach(function (box) {
      var style = getComputedStyle(box);
      if (!/flex/.test(style.display) || box.closest("[contenteditable]")) return;
      var isColumn = /column/.test(style.flexDirection);
      var gap = isColumn ? style.rowGap : style.columnGap;
      Array.from(box.childNodes)
        .filter(isFlexItem)
        .forEach(function (item, index, items) {
          if (!index) return;
          var previous = items[index - 1];
          if (previous.nodeType === Node.ELEMENT_NODE)
            setMargin(previous, isColumn ? "bottom" : "right", gap);
          else setMargin(item, isColumn ? "top" : "left", gap);
        });
    });
  }

  function start() {
    var chromium = /Chrome\/(\d+)/.exec(navigator.userAgent);
    if (document.documentMode || (chromium && Number(chromium[1]) < 80)) {
      var notice = document.createElement("p");
      notice.className = "note is-late no-print";
      notice.textContent = "这个浏览器太旧，有些按钮会失灵，请升级浏览器或切换到“极速模式”。";
      var main = document.getElementById("main") || document.body;
      main.insertBefore(notice, main.firstChild);
    }
    if (!document.body.computedStyleMap || hasFlexGap()) return;
    var timer;
    fillGaps();
    new MutationObserver(function () {
      clearTimeout(timer);
      timer = setTimeout(fillGaps, 200);
    }).observe(document.body, {
      childList: true,
      subtree: true,
      attributeFilter: ["hidden", "open"],
    });
  }

  if (document.readyState === "complete") start();
  else window.addEventListener("load", start);
})();

/* 数字表: after a press the table is replaced, and the sentence that she was at stays where it was. */
(function () {
  "use strict";
  var kept = null;

  document.addEventListener("htmx:beforeSwap", function (event) {
    if (event.detail.target.id !== "main") return;
    var lines = Array.from(document.querySelectorAll(".value-table > tbody"));
    var pressed = document.activeElement && document.activeElement.closest(".value-table > tbody");
    var line = pressed || lines.find((one) => one.getBoundingClientRect().bottom > 0);
    kept = line && {
      index: lines.indexOf(line),
      top: line.getBoundingClientRect().top,
      hasFocus: Boolean(pressed),
    };
  });

  document.addEventListener("htmx:afterSwap", function (event) {
    if (event.detail.target.id !== "main" || !kept) return;
    var line = document.querySelectorAll(".value-table > tbody")[kept.index];
    if (!line) return;
    if (kept.hasFocus && !line.contains(document.activeElement)) {
      line.tabIndex = -1;
      line.focus({ preventScroll: true });
    }
    if (window.scrollY) window.scrollBy(0, line.getBoundingClientRect().top - kept.top);
  });
})();

/* An open blank works like an input method. Her picks are sent with the next press, or after the
   last blank, so that no key waits for the server. */
(function () {
  "use strict";
  var OPTION = '[role="option"]';

  function boxes() {
    return Array.from(document.querySelectorAll(".value-box"));
  }

  function highlight(box, option) {
    box.querySelectorAll(OPTION).forEach(function (one) {
      one.setAttribute("aria-selected", String(one === option));
    });
    var input = box.querySelector("input");
    if (option) input.setAttribute("aria-activedescendant", option.id);
    else input.removeAttribute("aria-activedescendant");
  }

  function highlighted(box) {
    return box.querySelector(OPTION + '[aria-selected="true"]');
  }

  /* Without an option, the blank has no pick any longer. */
  function pick(box, option) {
    var input = box.querySelector("input");
    var earlier = box.querySelector('input[name="pick"]');
    if (earlier) earlier.remove();
    box.dataset.prompt = box.dataset.prompt || input.placeholder;
    input.placeholder = option ? option.dataset.words : box.dataset.prompt;
    box.classList.toggle("is-picked", Boolean(option));
    highlight(box, option);
    if (!option) return;
    input.value = "";
    var field = Object.assign(document.createElement("input"), { type: "hidden", name: "pick" });
    field.value = option.value;
    field.setAttribute("form", "values");
    box.append(field);
    document.getElementById("value-news").textContent = "已选" + option.dataset.words;
  }

  function showInSentence(box) {
    document.querySelectorAll("mark.has-focus").forEach((one) => one.classList.remove("has-focus"));
    var line = box.closest(".value-table > tbody");
    if (!line) return;
    var blanks = line.querySelectorAll(".value-sentence .as-open");
    var own = blanks[Array.from(line.querySelectorAll(".value-box")).indexOf(box)];
    if (own) own.classList.add("has-focus");
  }

  function focusOn(box) {
    box.querySelector("input").focus({ preventScroll: true });
    box.scrollIntoView({ block: "center" });
  }

  function moveOn(box) {
    var all = boxes();
    var next = all[all.indexOf(box) + 1];
    if (next) return focusOn(next);
    var form = document.getElementById("values");
    form.requestSubmit(form.querySelector('[name="save"]'));
  }

  function onKey(event) {
    var box = event.target.closest && event.target.closest(".value-box");
    // Enter also ends a word of a real input method.
    if (!box || event.isComposing || event.keyCode === 229) return;
    var options = Array.from(box.querySelectorAll(OPTION));
    var at = options.indexOf(highlighted(box));
    var isTyped = event.target.value.trim() !== "";
    var next = boxes()[boxes().indexOf(box) + 1];
    if (event.key === "Enter") {
      if (!isTyped && options[at]) pick(box, options[at]);
      moveOn(box);
    } else if (event.key === "Tab" && !event.shiftKey && next && event.target.dataset.byKeys) {
      focusOn(next);
    } else if (event.key === "ArrowDown" && options.length && !isTyped) {
      highlight(box, options[(at + 1) % options.length]);
    } else if (event.key === "ArrowUp" && options.length && !isTyped) {
      highlight(box, options[Math.max(at, 0) - 1] || options[options.length - 1]);
    } else if (event.key === "Backspace" && !isTyped) {
      pick(box, null);
    } else if (event.key === "Escape") {
      delete event.target.dataset.byKeys; // now Tab reaches this blank's own buttons
    } else {
      return;
    }
    event.preventDefault();
  }

  document.addEventListener("keydown", onKey);

  document.addEventListener("focusin", function (event) {
    var box = event.target.closest(".value-box");
    if (!box || event.target.tagName !== "INPUT") return;
    event.target.dataset.byKeys = "yes";
    highlight(box, highlighted(box));
    showInSentence(box);
  });

  document.addEventListener("input", function (event) {
    var box = event.target.closest(".value-box");
    if (box) pick(box, null);
  });

  document.addEventListener("click", function (event) {
    var option = event.target.closest(".value-box " + OPTION);
    if (!option) return;
    event.preventDefault();
    var box = option.closest(".value-box");
    pick(box, option);
    var all = boxes();
    if (box === all[all.length - 1]) moveOn(box);
    else all[all.indexOf(box) + 1].querySelector("input").focus({ preventScroll: true });
  });

  window.addEventListener("beforeunload", function (event) {
    var isSending = document.querySelector("#values.htmx-request");
    var fields = Array.from(document.querySelectorAll('input[form="values"]'));
    var isTyped = fields.some((one) => one.type === "text" && one.value !== one.defaultValue);
    var isPicked = document.querySelector(".value-box.is-picked");
    if (!isSending && (isTyped || isPicked)) event.preventDefault();
  });

  /* After a press in the chooser it opens again for the next blank, on the same register. */
  document.addEventListener("htmx:afterSettle", function (event) {
    var chooser = event.detail.target.closest(".value-chooser");
    if (chooser && chooser.firstElementChild) chooser.scrollIntoView({ block: "nearest" });
    var page = event.detail.target.id === "main" && document.getElementById("value-page");
    var buttons = page && page.dataset.next ? page.querySelectorAll('[name="other"]') : [];
    var button = Array.from(buttons).find((one) => one.value === page.dataset.next);
    if (!button) return;
    var address =
      button.getAttribute("hx-get") + "&shown=" + encodeURIComponent(page.dataset.shown);
    window.htmx.ajax("GET", address, { source: button });
  });

  var first = boxes()[0];
  if (first && !location.hash) first.querySelector("input").focus({ preventScroll: true });
})();

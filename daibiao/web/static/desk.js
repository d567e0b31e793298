/* 代表之家 desk.js: the desk beside app.js: rows that are ticked, who was present, what htmx swaps. */
(function () {
  "use strict";
  var each = window.daibiao.each,
    say = window.daibiao.say;

  /* ── rows: tick, shift-tick, tick all; the bar says how many ── */
  var last = null;
  function boxesOf(box) {
    return Array.prototype.slice.call(box.closest("table").querySelectorAll("tbody [data-tick]"));
  }
  document.addEventListener("click", function (event) {
    var button = event.target.closest("[data-tick-all]");
    if (!button) return;
    button.form.querySelectorAll("[name=" + button.dataset.tickAll + "]").forEach(function (one) {
      one.checked = true;
    });
  });
  function tickTo(boxes, box) {
    var from = boxes.indexOf(last),
      to = boxes.indexOf(box);
    boxes.slice(Math.min(from, to), Math.max(from, to) + 1).forEach(function (one) {
      one.checked = box.checked;
    });
  }
  function countTicked(boxes) {
    var n = boxes.filter(function (one) {
      one.closest("tr").classList.toggle("is-ticked", one.checked);
      return one.checked;
    }).length;
    var bar = document.querySelector("[data-bulk]");
    if (bar) {
      bar.hidden = !n;
      bar.querySelector("[data-count]").textContent = n;
    }
    say("已选 " + n + " 条");
  }
  document.addEventListener("click", function (event) {
    var box = event.target.closest("input[data-tick]");
    if (!box) return;
    var boxes = boxesOf(box);
    if (box.dataset.tick === "all")
      boxes.forEach(function (one) {
        one.checked = box.checked;
      });
    else if (event.shiftKey && boxes.indexOf(last) >= 0) tickTo(boxes, box);
    last = box;
    countTicked(boxes);
  });
  document.addEventListener("keydown", function (event) {
    var box = event.target.closest && event.target.closest("tbody input[data-tick]");
    if (!box || !/^Arrow(Up|Down)$/.test(event.key)) return;
    var boxes = boxesOf(box),
      next = boxes[boxes.indexOf(box) + (event.key === "ArrowDown" ? 1 : -1)];
    if (next) {
      event.preventDefault();
      next.focus();
    }
  });

  /* ── who was present: a whole group with one tap, then tap off who was away ── */
  function isOnLeave(one) {
    var chosen = document.querySelector(
      '[data-away="' + CSS.escape(one.value) + '"] option:checked',
    );
    return (chosen || one).hasAttribute("data-leave");
  }
  function countGroup(group) {
    var all = group.querySelectorAll("[data-one]"),
      here = group.querySelectorAll("[data-one]:checked").length;
    var whole = group.querySelector("[data-whole]");
    var missing = Array.prototype.some.call(all, function (one) {
      return !one.checked && !isOnLeave(one);
    });
    whole.checked = here > 0 && !missing;
    whole.indeterminate = here > 0 && missing;
    group.querySelector("[data-n]").textContent = here;
  }
  document.addEventListener("change", function (event) {
    var group = event.target.closest("[data-group]"),
      whole = event.target.closest("[data-whole]");
    if (!group || !(whole || event.target.closest("[data-one]"))) return;
    if (whole)
      each(
        "[data-one]",
        function (one) {
          if (!(whole.checked && isOnLeave(one))) one.checked = whole.checked;
        },
        group,
      );
    countGroup(group);
    var total = document.querySelectorAll("[data-one]:checked").length;
    each("[data-total]", function (place) {
      place.textContent = total;
    });
    say("到场 " + total + " 人");
  });
  each("[data-group]", countGroup);

  /* ── who picks a file means the choice that it belongs to ── */
  each("[data-chooses]", function (file) {
    function choose() {
      if (!file.files || file.files.length)
        document.getElementById(file.getAttribute("data-chooses")).checked = true;
    }
    file.addEventListener("change", choose);
    if (file.files) choose(); /* it may have been picked while this script was loading */
  });

  /* ── the drawer of evidence: Esc or 关上 closes it, focus goes back to the figure ── */
  var opener = null;
  function closeDrawer(id) {
    var drawer = document.getElementById(id);
    if (!drawer || drawer.hidden) return;
    drawer.hidden = true;
    if (opener && document.contains(opener)) {
      opener.setAttribute("aria-expanded", "false");
      opener.focus();
    }
  }
  document.addEventListener("click", function (event) {
    var button = event.target.closest("[data-close]");
    if (button) closeDrawer(button.dataset.close || "ev");
  });
  document.addEventListener("keydown", function (event) {
    var drawer = document.getElementById("ev");
    if (
      event.key === "Escape" &&
      drawer &&
      (drawer.contains(event.target) || event.target === opener)
    )
      closeDrawer("ev");
  });

  /* ── the menu: one entry open at a time, what is overdue beside its book and, folded, beside its entry ── */
  document.addEventListener(
    "toggle",
    function (event) {
      var entry = event.target;
      if (!entry.open || !entry.matches(".entry")) return;
      /* A short menu arrives unfolded, which also fires this event; it stays unfolded. */
      if (entry.parentNode.querySelectorAll(".entry[open]").length === 2)
        each(
          ".entry[open]",
          function (one) {
            if (one !== entry) one.open = false;
          },
          entry.parentNode,
        );
    },
    true,
  );
  function beside(late) {
    Object.keys(late).forEach(function (address) {
      each("nav li > a[href='" + address + "']", function (link) {
        link.appendChild(document.createElement("em")).textContent = late[address];
      });
    });
    each(".entry", together);
  }
  function together(entry) {
    var sums = {};
    each(
      "li em",
      function (one) {
        var said = one.textContent.split(" ");
        sums[said[1]] = (sums[said[1]] || 0) + Number(said[0]);
      },
      entry,
    );
    var words = Object.keys(sums)
      .map(function (word) {
        return sums[word] + " " + word;
      })
      .join(" ");
    if (words)
      entry.querySelector("summary").appendChild(document.createElement("em")).textContent = words;
  }
  var menu = document.querySelector("[data-late]");
  if (menu)
    fetch(menu.dataset.late, { credentials: "same-origin" })
      .then(function (answer) {
        return answer.ok && !answer.redirected ? answer.json() : {};
      })
      .then(beside)
      .catch(function () {
        /* not reached: the menu stays as it is */
      });

  /* ── htmx: one sentence after a swap, wrong fields first, the login page never inside a page ── */
  document.addEventListener("htmx:beforeRequest", function (event) {
    var figure = event.target.closest(".fig");
    if (figure) opener = figure;
  });
  /* A page goes on polling while it reloads, and a second reload would cancel a slow first one. */
  var isReloading = false;
  document.addEventListener("htmx:beforeOnLoad", function (event) {
    if (!event.detail.xhr.getResponseHeader("HX-Refresh")) return;
    if (isReloading) event.preventDefault();
    isReloading = true;
  });
  document.addEventListener("htmx:beforeSwap", function (event) {
    var address = event.detail.xhr.responseURL || "";
    if (!/\/login\/(\?|$)/.test(address)) return;
    event.detail.shouldSwap = false;
    window.location.reload();
  });
  document.addEventListener("htmx:afterSwap", function (event) {
    var target = event.detail.target;
    if (!target) return;
    if (target.id === "ev") {
      target.hidden = false;
      if (opener) opener.setAttribute("aria-expanded", "true");
    }
    each("[data-group]", countGroup, target);
    var told = target.querySelector("[data-say]");
    say(
      target.getAttribute("data-says") || (told && (told.dataset.say || told.textContent.trim())),
    );
    window.daibiao.toWrong(target);
  });

  /* ── a request that fails says so on the page ── */
  function showFailure(words) {
    var note = document.getElementById("failure") || document.createElement("p"),
      main = document.querySelector("main");
    note.id = "failure";
    note.className = "note is-late";
    note.setAttribute("role", "alert");
    note.textContent = words;
    main.insertBefore(note, main.firstChild);
    note.scrollIntoView({ block: "nearest" });
  }
  document.addEventListener("htmx:afterRequest", function (event) {
    var note = document.getElementById("failure");
    if (note && event.detail.successful) note.remove();
  });
  document.addEventListener("htmx:sendError", function () {
    showFailure("没有连上，页面没有变。请再试一次。");
  });
  document.addEventListener("htmx:responseError", function (event) {
    var asked = event.detail;
    if (asked.xhr.status === 401 && asked.requestConfig.verb === "get") {
      // the login has ended
      window.location.assign(
        event.target.closest("[hx-push-url=true]")
          ? asked.pathInfo.finalRequestPath
          : window.location.href,
      );
      return;
    }
    showFailure("操作未完成（" + asked.xhr.status + "），页面没有变。");
  });
})();

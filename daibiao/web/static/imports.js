/* 代表之家 imports.js: files dropped on the page, limits told before sending, no second press. */
(function () {
  "use strict";
  function size(bytes) {
    return bytes < 1048576
      ? Math.max(1, Math.round(bytes / 1024)) + " KB"
      : (bytes / 1048576).toFixed(1) + " MB";
  }

  var form = document.querySelector("[data-upload]");
  if (form) {
    var drop = form.querySelector("[data-drop]"),
      list = form.querySelector("[data-chosen]"),
      send = form.querySelector("[data-send]");
    var input = document.getElementById("files"),
      folder = document.getElementById("folder");

    var show = function () {
      var files = [].slice.call(input.files).concat([].slice.call(folder.files)),
        whole = 0,
        bad = [];
      list.textContent = "";
      files.forEach(function (file) {
        whole += file.size;
        if (file.size > form.dataset.largest * 1048576)
          bad.push(file.name + " 超过 " + form.dataset.largest + " MB，请拆开");
      });
      if (files.length > form.dataset.mostFiles)
        bad.push("一次最多 " + form.dataset.mostFiles + " 个文件，请分几次");
      if (whole > form.dataset.together * 1048576)
        bad.push("合起来超过 " + form.dataset.together + " MB，请分几次");
      var line = function (words, late) {
        var li = document.createElement("li");
        li.textContent = words;
        if (late) li.className = "is-late";
        list.appendChild(li);
      };
      bad.forEach(function (words) {
        line(words, true);
      });
      if (files.length) line("选了 " + files.length + " 个文件，共 " + size(whole) + "：");
      files.slice(0, 30).forEach(function (file) {
        line(file.name + "　" + size(file.size));
      });
      list.hidden = !files.length;
      send.disabled = bad.length > 0;
    };
    input.addEventListener("change", show);
    folder.addEventListener("change", show);

    var walk = function (entry, found) {
      if (entry.isFile)
        return new Promise(function (done) {
          entry.file(function (file) {
            found.push(file);
            done();
          }, done);
        });
      var reader = entry.createReader();
      var more = function () {
        return new Promise(function (done) {
          reader.readEntries(done, function () {
            done([]);
          });
        }).then(function (entries) {
          return entries.length
            ? Promise.all(
                entries.map(function (one) {
                  return walk(one, found);
                }),
              ).then(more)
            : null;
        });
      };
      return more();
    };
    ["dragenter", "dragover"].forEach(function (name) {
      drop.addEventListener(name, function (e) {
        e.preventDefault();
        drop.classList.add("is-over");
      });
    });
    ["dragleave", "drop"].forEach(function (name) {
      drop.addEventListener(name, function (e) {
        e.preventDefault();
        drop.classList.remove("is-over");
      });
    });
    drop.addEventListener("drop", function (e) {
      var found = [],
        entries = [].slice
          .call(e.dataTransfer.items || [])
          .map(function (item) {
            return item.webkitGetAsEntry && item.webkitGetAsEntry();
          })
          .filter(Boolean);
      var all = entries.length
        ? Promise.all(
            entries.map(function (one) {
              return walk(one, found);
            }),
          )
        : Promise.resolve((found = [].slice.call(e.dataTransfer.files)));
      all.then(function () {
        var carrier = new DataTransfer();
        [].slice
          .call(input.files)
          .concat(found)
          .forEach(function (file) {
            if (!/^(\.|~\$)/.test(file.name)) carrier.items.add(file);
          });
        input.files = carrier.files;
        show();
      });
    });
    form.addEventListener("submit", function () {
      send.lastChild.textContent = "正在上传，请稍等…";
    });
  }

  /* Choices not yet sent outlast an answer in a row, a cell's editor and the end of a count. */
  function keepUnsentChoices() {
    var key = "import-choices:" + location.pathname,
      unsent = JSON.parse(sessionStorage.getItem(key)) || {};
    function nameOf(select) {
      return select.name + ":" + select.getAttribute("aria-label");
    }
    function store() {
      sessionStorage.setItem(key, JSON.stringify(unsent));
    }
    function restore() {
      document.querySelectorAll("select[form=reading] option").forEach(function (option) {
        if (option.selected || option.value !== unsent[nameOf(option.parentNode)]) return;
        option.selected = true;
        option.parentNode.dispatchEvent(new Event("change", { bubbles: true }));
      });
    }
    sessionStorage.removeItem(key);
    document.addEventListener("change", function (e) {
      if (e.target.matches("select[form=reading]")) unsent[nameOf(e.target)] = e.target.value;
    });
    document.addEventListener("submit", function (e) {
      if (e.target.closest(".imp-sheet")) store();
    });
    document.addEventListener("click", function (e) {
      if (e.target.closest(".imp-sheet a")) store();
    });
    document.addEventListener("htmx:afterSwap", restore);
    restore();
  }

  /* The page reloads when the answers are counted, but not while the next one is being typed,
     pressed or sent: a reload cancels a form that is on its way. The next poll tries again. */
  var PRESS_REST = 1500,
    SENDING_REST = 30000,
    restsUntil = 0;
  function rest(time) {
    restsUntil = Math.max(restsUntil, Date.now() + time);
  }
  function holdReload(e) {
    var focused = document.activeElement,
      isTyping = focused && focused.matches("input, select");
    if (e.target.id !== "why" || !(isTyping || Date.now() < restsUntil)) return;
    e.preventDefault();
    e.stopPropagation(); // or desk.js would take the page to be reloading
  }
  document.addEventListener("pointerdown", function () {
    rest(PRESS_REST);
  });
  window.addEventListener("submit", function (e) {
    if (!e.defaultPrevented) rest(SENDING_REST);
  });
  document.addEventListener("htmx:beforeRequest", holdReload, true);
  document.addEventListener("htmx:beforeOnLoad", holdReload, true);

  var bar = document.getElementById("reread");
  if (bar) {
    /* A changed choice counts only once it is read again, so nothing is written before that. */
    document.addEventListener("change", function (e) {
      var main = document.querySelector("#dock .btn-primary"),
        reread = document.querySelector("button[value=reading]");
      if (e.target.form === reread.form && main !== reread) {
        reread.classList.add("btn-primary");
        main.replaceWith(reread);
      }
    });
    document.addEventListener("click", function (e) {
      var link = e.target.closest("[data-fill]");
      if (!link) return;
      e.preventDefault();
      document.getElementById("finer").open = true;
      document.getElementById("field").value = link.dataset.fill;
      document.getElementById("fill").scrollIntoView({ block: "center" });
      document.getElementById("constant").focus();
    });
  }

  /* after an answer: back to where the eye was */
  try {
    var key = "import-scroll:" + location.pathname,
      at = JSON.parse(sessionStorage.getItem(key)),
      sheet = document.querySelector(".imp-sheet"),
      box = sheet ? sheet.parentNode : {};
    if (at && document.querySelector(".imp-lines")) {
      window.scrollTo(0, at[0]);
      box.scrollTop = at[1];
      box.scrollLeft = at[2];
    }
    sessionStorage.removeItem(key);
    document.addEventListener("submit", function (e) {
      if (e.target.closest(".imp, .imp-sheet, .imp-ask")) {
        sessionStorage.setItem(
          key,
          JSON.stringify([window.scrollY, box.scrollTop, box.scrollLeft]),
        );
      }
    });
    if (bar) keepUnsentChoices();
  } catch (err) {}
})();

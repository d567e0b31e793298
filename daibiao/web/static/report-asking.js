/* 代表之家 report-asking.js: a figure, a name, a day or a sentence is asked for in plain words, and goes to the caret. */
(function () {
  "use strict";
  var editor = window.daibiao.reportEditor,
    ask = document.getElementById("ask"),
    found = document.getElementById("ask-found"),
    LONG = 30;
  if (!editor) return;
  function insert(figure) {
    if (figure.code) window.daibiao.reportDocument.chipNames[figure.code] = figure.name;
    found.hidden = true;
    ask.reset();
    ask.closest("details").open = false;
    editor.insert(figure.content);
  }
  function offer(figures) {
    found.textContent = "";
    found.hidden = false;
    figures.forEach(function (figure) {
      var item = document.createElement("li"),
        button = document.createElement("button");
      button.type = "button";
      button.className = "btn btn-sm btn-quiet";
      button.textContent =
        figure.name +
        "\u3000" +
        (figure.said.length > LONG ? figure.said.slice(0, LONG) + "…" : figure.said) +
        figure.unit +
        "\u3000" +
        figure.of;
      button.addEventListener("click", function () {
        insert(figure);
      });
      item.appendChild(button);
      found.appendChild(item);
    });
    if (!figures.length) {
      found.innerHTML =
        '<li class="muted">没有找到，换个说法试试，比如“走访多少户”“培训日期”“代表之家名单”。</li>';
      return;
    }
    found.querySelector("button").focus();
  }
  ask.addEventListener("submit", function (e) {
    e.preventDefault();
    fetch(ask.dataset.address + "?words=" + encodeURIComponent(ask.elements.words.value), {
      credentials: "same-origin",
    })
      .then(function (answer) {
        return answer.ok && !answer.redirected ? answer.json() : { figures: [] };
      })
      .then(function (said) {
        offer((said.sentences || []).concat(said.figures));
      })
      .catch(function () {
        offer([]);
      });
  });
  ask.addEventListener("keydown", function (e) {
    if (e.key === "Escape" && !found.hidden) {
      e.stopPropagation();
      found.hidden = true;
      ask.elements.words.focus();
    }
    var item = (e.key === "ArrowDown" || e.key === "ArrowUp") && document.activeElement.parentNode,
      next = item && (e.key === "ArrowDown" ? item.nextSibling : item.previousSibling);
    if (item && item.parentNode === found) {
      e.preventDefault();
      if (next) next.firstChild.focus();
    }
  });
})();

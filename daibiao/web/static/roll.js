/* 代表之家 roll.js: everybody with one tap; who had to come and is not ticked gets a line. */
(function () {
  "use strict";
  var each = window.daibiao.each,
    form = document.getElementById("roll");
  if (!form) return;

  /* nobody is away before the first is there; who was not expected has a line when it says something */
  function showAways() {
    var begun = form.querySelector("[data-one]:checked");
    each(
      "[data-one]",
      function (one) {
        var line = form.querySelector('[data-away="' + one.value + '"]');
        var asked = begun && line.hasAttribute("data-expected");
        line.hidden = one.checked || !(asked || line.querySelector("select").value);
      },
      form,
    );
  }
  var all = form.querySelector("[data-everybody]");
  all.hidden = false;
  all.addEventListener("click", function () {
    each(
      "[data-whole]",
      function (whole) {
        if (whole.checked) return;
        whole.checked = true;
        whole.dispatchEvent(new Event("change", { bubbles: true }));
      },
      form,
    );
  });
  document.addEventListener("change", function (event) {
    if (event.target.closest("[data-one], [data-whole]")) showAways();
  });

  /* arrows go from name to name, space ticks */
  form.addEventListener("keydown", function (event) {
    if (!event.target.closest("[data-one]") || !/^Arrow/.test(event.key)) return;
    var names = Array.prototype.slice.call(form.querySelectorAll("[data-one]"));
    var next = names[names.indexOf(event.target) + (/Right|Down/.test(event.key) ? 1 : -1)];
    if (next) {
      event.preventDefault();
      next.focus();
    }
  });

  /* one more on leave: the line is there already */
  var more = document.getElementById("more");
  more.addEventListener("change", function () {
    var line = form.querySelector('[data-away="' + more.value + '"]');
    if (!line) return;
    line.querySelector("select").value = "leave";
    line.hidden = false;
    line.querySelector("input").focus();
    more.value = "";
  });
})();

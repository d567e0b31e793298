/* 代表之家 people.js: beside each list of a meeting's people or projects, a menu that adds one. */
(function () {
  "use strict";
  function offer(selector, source, prompt, separator) {
    var options = document.getElementById(source).options;
    if (!options.length) return;
    window.daibiao.each(selector, function (box) {
      var menu = document.createElement("select"),
        row = document.createElement("div");
      menu.className = "form-select";
      menu.setAttribute("aria-label", prompt + "：" + box.labels[0].firstChild.textContent.trim());
      menu.add(new Option(prompt, ""));
      [].forEach.call(options, function (option) {
        menu.add(new Option(option.value));
      });
      menu.addEventListener("change", function () {
        var listed = box.value.split(separator).filter(Boolean);
        if (menu.value && listed.indexOf(menu.value) < 0) listed.push(menu.value);
        box.value = listed.join(separator);
        box.dispatchEvent(new Event("input", { bubbles: true }));
        menu.value = "";
      });
      row.className = "with-menu";
      box.before(row);
      row.append(box, menu);
    });
  }
  offer("[data-names]", "roster", "从名册选", "、");
  offer("[data-projects]", "projects", "从台账选", "\n");
})();

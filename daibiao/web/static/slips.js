/* 代表之家 slips.js: whoever wishes it keeps the number of a slip on a telephone of their own, and finds
   it there without typing sixteen digits. Only the number and its day are kept, never the words. */
(function () {
  "use strict";
  var here = document.querySelector("[data-slip]"),
    list = document.querySelector("[data-slips]"),
    NAME = "slips",
    MOST = 20;

  function kept() {
    try {
      return JSON.parse(localStorage.getItem(NAME)) || [];
    } catch (closed) {
      return [];
    }
  }
  function keep(all) {
    try {
      localStorage.setItem(NAME, JSON.stringify(all.slice(0, MOST)));
      return true;
    } catch (closed) {
      return false;
    }
  }
  function without(code) {
    return kept().filter(function (one) {
      return one.code !== code;
    });
  }

  function offer() {
    var button = here.querySelector("button"),
      code = here.dataset.slip;
    function show() {
      var known = kept().length > without(code).length;
      button.textContent = known ? "已记在这部手机上，点一下不再记" : "记在这部手机上";
      return known;
    }
    button.addEventListener("click", function () {
      var others = without(code),
        known = show();
      if (!keep(known ? others : [{ code: code, day: here.dataset.day }].concat(others))) return;
      window.daibiao.say(show() ? "已记下，下次点查回执就能看到" : "不再记在这部手机上");
    });
    show();
    here.hidden = false;
  }

  function line(one) {
    var item = document.createElement("li"),
      link = document.createElement("a");
    link.href = list.dataset.slips + encodeURIComponent(one.code) + "/";
    link.textContent = one.day + "说的事，看办到哪一步";
    item.appendChild(link);
    return item;
  }

  if (here) offer();
  if (list && kept().length) {
    kept().forEach(function (one) {
      list.querySelector("ul").appendChild(line(one));
    });
    list.hidden = false;
  }
})();

/* The town hall's screen asks for itself again; while the office's machine does not answer, the last numbers stay,
   and the screen says of when they are. */
(function () {
  "use strict";
  var wait = Number(document.documentElement.getAttribute("data-fresh")) * 1000;
  setInterval(function () {
    fetch(location.href, { cache: "no-store" })
      .then(function (answer) {
        if (answer.ok) location.reload();
      })
      .catch(function () {
        var time = document.querySelector(".s-top time");
        if (!time || time.dataset.old) return;
        time.dataset.old = "yes";
        time.textContent = "网络断开，数字截至 " + time.textContent;
      });
  }, wait);
})();

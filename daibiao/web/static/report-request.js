/* 代表之家 report-request.js: in the request's dialog one button saves the form and copies the request.
   A browser lets a page copy only just after a press, so the saved page is fetched and put in place. */
(function () {
  "use strict";

  /* on the window, so that the question about another form's unsaved text comes first */
  window.addEventListener("submit", function (event) {
    var form = event.target,
      button = event.submitter || form.querySelector("[data-save-and-copy]");
    if (event.defaultPrevented || !button || !button.hasAttribute("data-save-and-copy")) return;
    event.preventDefault();
    if (button.disabled) return;
    var fields = new URLSearchParams(new FormData(form));
    fields.set(button.name, button.value);
    button.disabled = true;
    fetch(form.getAttribute("action"), { method: "POST", body: fields })
      .then(function (answer) {
        return answer.text();
      })
      .then(function (html) {
        var page = new DOMParser().parseFromString(html, "text/html");
        if (!page.getElementById("dialog-body")) throw new Error("another page");
        document.getElementById("dialog-body").replaceWith(page.getElementById("dialog-body"));
        var copier = document.querySelector("#dialog-body [data-copy]"),
          trouble = document.querySelector("#dialog-body [role=alert]");
        if (trouble) trouble.scrollIntoView({ block: "center" });
        else if (copier) {
          copier.click();
          copier.focus();
        }
      })
      .catch(function () {
        /* the usual way shows a login page or an error, and keeps what was typed */
        button.disabled = false;
        button.removeAttribute("data-save-and-copy");
        button.click();
      });
  });
})();

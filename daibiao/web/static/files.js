/* 代表之家 files.js: files dropped on the card, a photo sent as soon as it is taken, no second press. */
(function () {
  "use strict";
  var form = document.querySelector("[data-add-files]");
  if (!form) return;
  var input = form.querySelector("#add-files"),
    photo = form.querySelector("[capture]");
  var says = form.querySelector("[data-add-says]"),
    card = form.closest(".card");
  photo.addEventListener("change", function () {
    if (photo.files.length) form.requestSubmit ? form.requestSubmit() : form.submit();
  });
  ["dragenter", "dragover"].forEach(function (name) {
    card.addEventListener(name, function (e) {
      e.preventDefault();
      form.classList.add("is-over");
    });
  });
  ["dragleave", "drop"].forEach(function (name) {
    card.addEventListener(name, function (e) {
      e.preventDefault();
      form.classList.remove("is-over");
    });
  });
  card.addEventListener("drop", function (e) {
    if (!e.dataTransfer.files.length) return;
    input.files = e.dataTransfer.files;
    form.requestSubmit ? form.requestSubmit() : form.submit();
  });
  form.addEventListener("submit", function () {
    var number = input.files.length + photo.files.length;
    if (!number) return;
    says.textContent = "正在上传 " + number + " 个文件，请稍等…";
    says.hidden = false;
  });
})();

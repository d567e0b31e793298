/* 有话要说: works without this script. It solves the task that tells a person from a flood, makes a
   photograph small before it is sent (which also drops the place), and says what was chosen. */
(function () {
  "use strict";
  var form = document.getElementById("say");
  if (!form) return;
  var SIDE = 1280,
    QUALITY = 0.72;

  /* on an address without https the browser does not calculate: the words go as they are */
  function solve() {
    var task = JSON.parse(form.dataset.task);
    if (!window.Worker || !window.crypto || !crypto.subtle) return;
    var worker = new Worker(form.dataset.worker, { type: "module" });
    worker.onmessage = function (event) {
      worker.terminate();
      if (!event.data) return;
      task.number = event.data.number;
      form.elements.proof.value = btoa(JSON.stringify(task));
    };
    worker.postMessage({
      type: "work",
      payload: {
        algorithm: task.algorithm,
        challenge: task.challenge,
        salt: task.salt,
        max: task.maxNumber,
      },
    });
  }

  function chosen(input, words) {
    var tile = input.closest("label");
    tile.classList.add("is-on");
    tile.querySelector("span").textContent = words;
    window.daibiao.say(words);
  }

  function replace(input, blob, name) {
    var files = new DataTransfer();
    files.items.add(new File([blob], name, { type: blob.type }));
    input.files = files.files;
  }

  function shrink(input) {
    var file = input.files[0],
      image = new Image();
    image.onload = function () {
      var share = Math.min(1, SIDE / Math.max(image.naturalWidth, image.naturalHeight));
      var canvas = document.createElement("canvas");
      canvas.width = Math.round(image.naturalWidth * share);
      canvas.height = Math.round(image.naturalHeight * share);
      canvas.getContext("2d").drawImage(image, 0, 0, canvas.width, canvas.height);
      URL.revokeObjectURL(image.src);
      canvas.toBlob(
        function (blob) {
          if (blob && blob.size < file.size) replace(input, blob, "photo.jpg");
        },
        "image/jpeg",
        QUALITY,
      );
    };
    image.src = URL.createObjectURL(file);
  }

  form.addEventListener("change", function (event) {
    var input = event.target;
    if (input.type !== "file" || !input.files.length) return;
    if (input.hasAttribute("data-photo")) {
      chosen(input, "照片选好了");
      shrink(input);
    } else chosen(input, "录音选好了");
  });

  /* without a network the browser would show a page of its own, and the words would be gone */
  var offline = document.querySelector("[data-no-net]");
  form.addEventListener("submit", function (event) {
    offline.hidden = navigator.onLine;
    if (navigator.onLine) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    offline.focus();
  });

  /* on a shared telephone, Back must not bring up what was to be kept secret */
  var secret = form.elements.secret;
  form.addEventListener("submit", function () {
    if (secret && secret.checked) form.autocomplete = "off";
  });
  window.addEventListener("pageshow", function (event) {
    if (event.persisted && secret && secret.checked) form.reset();
  });

  /* ── a voice goes with the form like a file that was chosen ── */
  var record = form.querySelector("[data-record]"),
    voice = form.elements.voice;
  var recording = window.daibiao.recorder(record, voice, function (blob) {
    replace(voice, blob, "voice");
  });
  form.addEventListener("submit", function (event) {
    if (
      recording.stop(function () {
        form.requestSubmit();
      })
    )
      event.preventDefault();
  });

  if (form.dataset.task) solve();
})();

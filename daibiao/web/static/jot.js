/* 代表之家 jot.js: 记一件. Works as a plain form without it. It makes photographs small (which also
   drops the place), records a voice, and puts everything into the outbox first, network or not. */
(function () {
  "use strict";
  var form = document.querySelector("form[data-jot]"),
    outbox = window.daibiao && window.daibiao.outbox;
  if (!form || !outbox) return;
  var SIDE = 1280,
    QUALITY = 0.72,
    ANSWER_WAIT = 2000,
    lastKey = null,
    isKeeping = false,
    photos = [],
    voice = null,
    mended = null;
  var shown = form.querySelector("[data-photos]"),
    saved = document.querySelector("[data-saved]"),
    held = document.querySelector("[data-held]"),
    waits = Promise.resolve();

  function number() {
    return Array.prototype.map
      .call(crypto.getRandomValues(new Uint8Array(16)), function (one) {
        return ("0" + one.toString(16)).slice(-2);
      })
      .join("");
  }
  function day() {
    var now = new Date();
    return new Date(now.getTime() - now.getTimezoneOffset() * 60000).toISOString().slice(0, 10);
  }
  /* bytes and not a file: a file chosen in a form may be gone when the page is opened again */
  function bytes(blob, field, name) {
    return new Promise(function (good, bad) {
      var reader = new FileReader();
      reader.onload = function () {
        good({ field: field, name: name, type: blob.type, bytes: reader.result });
      };
      reader.onerror = function () {
        bad(reader.error);
      };
      reader.readAsArrayBuffer(blob);
    });
  }

  /* ── photographs ── */
  function small(file) {
    return new Promise(function (good) {
      var image = new Image();
      image.onerror = function () {
        good(file);
      };
      image.onload = function () {
        var share = Math.min(1, SIDE / Math.max(image.naturalWidth, image.naturalHeight)),
          canvas = document.createElement("canvas");
        canvas.width = Math.round(image.naturalWidth * share);
        canvas.height = Math.round(image.naturalHeight * share);
        canvas.getContext("2d").drawImage(image, 0, 0, canvas.width, canvas.height);
        URL.revokeObjectURL(image.src);
        canvas.toBlob(
          function (blob) {
            good(blob || file);
          },
          "image/jpeg",
          QUALITY,
        );
      };
      image.src = URL.createObjectURL(file);
    });
  }
  function show() {
    while (shown.firstChild) shown.removeChild(shown.firstChild);
    photos.forEach(function (photo, at) {
      var button = document.createElement("button"),
        picture = document.createElement("img");
      picture.src = URL.createObjectURL(new Blob([photo.bytes], { type: photo.type }));
      picture.alt = "第" + (at + 1) + "张照片";
      button.type = "button";
      button.appendChild(picture);
      button.appendChild(document.createTextNode("去掉"));
      button.addEventListener("click", function () {
        photos.splice(at, 1);
        show();
      });
      shown.appendChild(button);
    });
  }
  form.querySelector("[data-photo]").addEventListener("change", function () {
    var input = this,
      most = Number(input.dataset.most);
    Array.prototype.forEach.call(input.files, function (file) {
      waits = waits
        .then(function () {
          return small(file);
        })
        .then(function (blob) {
          return bytes(blob, "photo", "photo.jpg");
        })
        .then(function (photo) {
          if (photos.length < most) photos.push(photo);
          show();
        });
    });
    waits.then(function () {
      window.daibiao.say("照片加好了，一共 " + photos.length + " 张");
    });
  });

  /* ── a voice ── */
  var record = form.querySelector("[data-record]"),
    file = form.querySelector("[data-voice]");
  function heard(blob) {
    waits = waits
      .then(function () {
        return bytes(blob, "voice", "voice");
      })
      .then(function (one) {
        voice = one;
      });
  }
  var recording = window.daibiao.recorder(record, file, heard);
  file.addEventListener("change", function () {
    if (file.files.length) heard(file.files[0]);
  });

  /* ── what must be said depends on what was chosen: the telephone asks, there may be no network ── */
  function need() {
    var parts = form.elements,
      asked = [];
    if (parts.household) asked.push([parts.head, !parts.household.value]);
    if (parts.when) asked.push([parts.other_day, parts.when.value === "other"]);
    asked.forEach(function (pair) {
      pair[0].required = pair[1];
      pair[0].closest(".field").hidden = !pair[1];
    });
    if (parts.to_do) parts.matter.required = parts.to_do.checked;
  }
  form.addEventListener("change", need);
  need();

  /* ── kept first, sent afterwards ── */
  function fields() {
    var found = [];
    new FormData(form).forEach(function (value, name) {
      if (
        typeof value === "string" &&
        !/^(csrfmiddlewaretoken|_ticket|_version|key|who|end|written_on)$/.test(name)
      )
        found.push([name, value]);
    });
    found.push(["written_on", mended ? said(mended, "written_on")[0] : day()]);
    return found;
  }

  /* ── what was refused is opened as it was written, and keeps its number and its day ── */
  function said(entry, name) {
    return entry.fields
      .filter(function (pair) {
        return pair[0] === name;
      })
      .map(function (pair) {
        return pair[1];
      });
  }
  function fill(entry) {
    Array.prototype.forEach.call(form.elements, function (part) {
      if (!part.name || part.type === "hidden" || part.type === "file") return;
      var told = said(entry, part.name);
      if (part.type === "radio" || part.type === "checkbox")
        part.checked = told.indexOf(part.value) >= 0;
      else part.value = told[0] || "";
    });
    photos = entry.files.filter(function (one) {
      return one.field === "photo";
    });
    voice =
      entry.files.filter(function (one) {
        return one.field === "voice";
      })[0] || null;
    if (voice) record.querySelector("span").textContent = "重新录音";
    show();
    need();
  }
  function mend() {
    var asked = /^#mend=(\w+)$/.exec(location.hash),
      note = document.querySelector("[data-mending]");
    if (asked)
      outbox.get(asked[1]).then(function (entry) {
        if (!entry) return;
        mended = entry;
        fill(entry);
        note.querySelector("span").textContent = entry.wrong ? "没有送出：" + entry.wrong : "";
        note.hidden = false;
      });
  }
  window.addEventListener("hashchange", mend);
  mend();

  function title() {
    var words = form.querySelector("textarea"); /* a measure is reported without any */
    var told = (words ? words.value : "")
      .trim()
      .slice(0, 40)
      .replace(/[，。；、]+$/, "");
    return form.dataset.jot + (told ? "：" + told : "");
  }
  function done() {
    form.reset();
    isKeeping = false;
    photos = [];
    voice = mended = null;
    recording.forget();
    if (location.hash) history.replaceState(null, "", location.pathname);
    document.querySelector("[data-mending]").hidden = true;
    show();
    need();
    window.scrollTo(0, 0);
    /* the office may refuse it, so its answer is awaited, though not for long on a weak network */
    var patience = new Promise(function (good) {
      setTimeout(good, ANSWER_WAIT);
    });
    return Promise.race([outbox.send(), patience]).then(function () {
      saved.hidden = !held.hidden;
      if (!form.contains(document.activeElement)) saved.focus();
    });
  }
  document.addEventListener("outbox:refused", function (event) {
    if (event.detail.key !== lastKey) return;
    held.querySelector("span").textContent = event.detail.wrong;
    saved.hidden = true;
    held.hidden = false;
  });
  form.addEventListener("submit", function (event) {
    if (form.dataset.plain) return;
    event.preventDefault();
    if (isKeeping) return;
    saved.hidden = held.hidden = true;
    if (reportFutureDay()) return;
    isKeeping = true; /* a double click would store it twice */
    if (!recording.stop(keep)) keep();
  });

  /* the server would refuse it too, but only after this page has said that it is saved */
  function reportFutureDay() {
    var input = form.elements.other_day;
    if (!input || form.elements.when.value !== "other" || input.value <= day()) return false;
    input.setCustomValidity("这一天还没到，请选实际发生的日期。");
    input.reportValidity();
    form.addEventListener(
      "input",
      function () {
        input.setCustomValidity("");
      },
      { once: true },
    );
    return true;
  }

  function keep() {
    waits
      .then(function () {
        lastKey = mended ? mended.key : number();
        return outbox.add({
          key: lastKey,
          to: form.action.split("#")[0],
          at: mended ? mended.at : Date.now(),
          title: title(),
          fields: fields(),
          files: photos.concat(voice || []),
        });
      })
      .then(done, function () {
        form.dataset.plain = "yes";
        form.submit();
      });
  }
})();

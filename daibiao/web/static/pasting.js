/* 代表之家 pasting.js: files and folders that are dropped on the box, or pictures pasted into it. */
(function () {
  "use strict";
  var form = document.querySelector("[data-paste-box]");
  if (!form || !window.DataTransfer) return;
  var input = form.elements.files;

  function add(files) {
    var carrier = new DataTransfer();
    [].slice
      .call(input.files)
      .concat(files)
      .forEach(function (file) {
        if (!/^(\.|~\$|Thumbs\.db$)/.test(file.name)) carrier.items.add(file);
      });
    input.files = carrier.files;
    window.daibiao.say("已选" + input.files.length + "个文件");
  }

  /* a folder hands out its entries in portions, until one is empty */
  function addEntry(entry) {
    if (entry.isFile)
      return entry.file(function (file) {
        add([file]);
      });
    var reader = entry.createReader();
    reader.readEntries(function next(entries) {
      entries.forEach(addEntry);
      if (entries.length) reader.readEntries(next);
    });
  }

  form.addEventListener("paste", function (event) {
    /* text copied from Word comes with a picture of itself */
    if (!event.clipboardData.getData("text/plain") && event.clipboardData.files.length)
      add([].slice.call(event.clipboardData.files));
  });
  form.addEventListener("dragover", function (event) {
    event.preventDefault();
    form.classList.add("is-over");
  });
  form.addEventListener("dragleave", function () {
    form.classList.remove("is-over");
  });
  form.addEventListener("drop", function (event) {
    form.classList.remove("is-over");
    if (!event.dataTransfer.files.length) return;
    event.preventDefault();
    [].forEach.call(event.dataTransfer.items, function (item) {
      var entry = item.webkitGetAsEntry && item.webkitGetAsEntry();
      if (entry) addEntry(entry);
      else if (item.kind === "file") add([item.getAsFile()]);
    });
  });
})();

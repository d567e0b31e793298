/* 代表之家 report-archive.js: the ZIP of a paper's copies comes as they are made, and is counted. */
(function () {
  "use strict";
  const END_OF_FILE = [0x50, 0x4b, 7, 8]; /* follows each file of a ZIP that is streamed */

  function showProgress(link) {
    const total = Number(link.dataset.copies),
      line = Object.assign(document.createElement("p"), { className: "row-x", role: "status" }),
      bar = Object.assign(document.createElement("progress"), { max: total }),
      words = Object.assign(document.createElement("span"), { textContent: "正在填各份……" });
    line.append(bar, words);
    link.closest("form").after(line);
    function show(done) {
      bar.value = done;
      words.textContent = `已生成${Math.min(done, total)}份，共${total}份`;
    }
    return { line, show };
  }

  async function readAll(response, show) {
    const reader = response.body.getReader(),
      chunks = [];
    let files = 0,
      matched = 0;
    for (let part = await reader.read(); !part.done; part = await reader.read()) {
      chunks.push(part.value);
      for (const byte of part.value) {
        matched = byte === END_OF_FILE[matched] ? matched + 1 : Number(byte === END_OF_FILE[0]);
        if (matched === END_OF_FILE.length) files += 1;
      }
      show(files);
    }
    return new Blob(chunks, { type: "application/zip" });
  }

  window.daibiao.downloadArchive = async function (link) {
    if (link.hasAttribute("aria-disabled")) return;
    const { line, show } = showProgress(link);
    link.setAttribute("aria-disabled", "true");
    try {
      const response = await fetch(link.href),
        name = /filename\*=utf-8''(.+)/i.exec(response.headers.get("Content-Disposition"));
      if (!name) return location.assign(link.href); /* a page that says why not */
      const href = URL.createObjectURL(await readAll(response, show));
      Object.assign(document.createElement("a"), {
        href,
        download: decodeURIComponent(name[1]),
      }).click();
      line.remove();
    } catch (error) {
      line.textContent = "没有下载完，可能是连不上服务器。请再试一次。";
    } finally {
      link.removeAttribute("aria-disabled");
    }
  };
})();

/* 代表之家 report-saving.js: the text is saved by itself, and one person writes at a time. */
(function () {
  "use strict";
  const QUIET_MS = 1500;
  const RETRY_MS = 10000;
  const HOLD_MS = 40000;
  const form = document.getElementById("writing"),
    trouble = document.getElementById("trouble");
  const backupKey = "report:" + location.pathname;

  function complain(words, label, action) {
    const button = trouble.querySelector("button");
    trouble.hidden = false;
    trouble.querySelector("span").textContent = words;
    Object.assign(button, { hidden: !label, textContent: label || "", onclick: action || null });
  }

  function showState(words, css) {
    const saved = document.getElementById("saved");
    saved.className = "push state " + css;
    saved.querySelector("span").textContent = words;
  }

  function backUp(value) {
    try {
      sessionStorage.setItem(backupKey, JSON.stringify(value));
    } catch (error) {
      /* the page still has the text */
    }
  }

  const post = (address, body) =>
    fetch(address, { method: "POST", body, headers: { Accept: "application/json" } });

  /* `onStored` is called whenever the server holds exactly what the editor shows. */
  class Saver {
    constructor(editor, onStored) {
      Object.assign(this, { editor, onStored, isDirty: false, edits: 0, request: null, timer: 0 });
      if (!form) return;
      window.addEventListener("beforeunload", (event) => {
        if (this.isDirty) {
          event.preventDefault();
          event.returnValue = "";
        }
      });
      this.offerBackup();
      this.holdReport();
    }

    get version() {
      return form?.elements.version.value;
    }
    get text() {
      return JSON.stringify(this.editor.lines);
    }

    changed() {
      showState("未存", "is-waiting");
      this.isDirty = true;
      this.edits += 1;
      this.saveLater(QUIET_MS);
    }

    /* Half-typed pinyin is not saved. */
    saveLater(wait) {
      clearTimeout(this.timer);
      this.timer = setTimeout(
        () => (this.editor.view.composing ? this.saveLater(wait) : this.save()),
        wait,
      );
    }

    /* Resolve to whether everything typed is stored. */
    async save() {
      while (this.request) await this.request;
      clearTimeout(this.timer);
      if (!this.isDirty) return true;
      this.request = this.send()
        .catch(() => {
          this.saveLater(RETRY_MS);
          return this.failed("连不上服务器，文字还在这一页上，过一会儿自动再存。");
        })
        .finally(() => {
          this.request = null;
        });
      return this.request;
    }

    async send() {
      const body = new FormData(form),
        edits = this.edits;
      body.set("draft", this.text);
      backUp({ version: this.version, draft: this.text });
      showState("正在存", "is-waiting");
      const response = await post(form.action, body);
      if (response.redirected || [401, 403].includes(response.status))
        return this.failed("登录已经到期，文字还在这一页上。", "去登录，文字会留着");
      const answer = await response.json();
      if (!response.ok) return this.failed(answer.why, response.status === 409 && "看两边的差别");
      form.elements.version.value = answer.version;
      if (edits !== this.edits) return true;
      if (answer.corrected && !this.editor.view.composing) this.editor.load(answer.lines, false);
      this.stored(answer);
      return true;
    }

    failed(words, label) {
      showState("没存上", "is-late");
      complain(words, label, () => this.submitPage(this.text));
      return false;
    }

    stored(answer) {
      this.isDirty = false;
      backUp(null);
      trouble.hidden = true;
      form.elements.version.value = answer.version;
      document.getElementById("report-name").textContent = answer.name;
      showState("已存 " + answer.at, "is-done");
      this.onStored(answer);
    }

    submitPage(text) {
      form.elements.draft.value = text;
      this.isDirty = false;
      form.submit();
    }

    offerBackup() {
      let left = null;
      try {
        left = JSON.parse(sessionStorage.getItem(backupKey));
      } catch (error) {
        /* no storage, no backup */
      }
      if (left && left.version === this.version && left.draft !== this.text)
        complain("上次有文字没存上。", "找回来并保存", () => this.submitPage(left.draft));
    }

    holdReport() {
      const note = document.getElementById("held"),
        isWaiting = () => this.editor.locks.has("held");
      const bodyOf = (wish) => {
        const body = new FormData(form);
        body.delete("draft");
        body.set(wish, "1");
        return body;
      };
      const hold = (wish) =>
        post(note.dataset.address, bodyOf(wish))
          .then((response) => response.json())
          .then(({ who, version }) => {
            /* What the other person wrote meanwhile is shown before one goes on. */
            if (isWaiting() && !who && String(version) !== this.version) {
              this.isDirty = false;
              location.reload();
              return;
            }
            this.editor.lock("held", Boolean(who));
            note.hidden = note.querySelector("button").hidden = !who;
            note.querySelector("span").textContent = who && who + "正在改这份报告，您先看着。";
          })
          .catch(() => {
            /* saving will report it */
          });
      note.querySelector("button").addEventListener("click", () => hold("take"));
      setInterval(() => {
        if (!document.hidden) hold("stay");
      }, HOLD_MS);
      window.addEventListener("pagehide", () => {
        if (!isWaiting()) navigator.sendBeacon(note.dataset.address, bodyOf("leave"));
      });
      hold("stay");
    }
  }

  window.daibiao.reportSaving = { Saver, complain, post };
})();

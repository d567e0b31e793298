/* 代表之家 report-saving.js: the text is saved by itself, and one person writes at a time. */
(function () {
  "use strict";
  const QUIET_MS = 1500;
  const MAX_UNSAVED_MS = 4000; /* however steadily somebody types */
  const COMPOSING_MS = 100;
  const RETRY_MS = 10000;
  const HOLD_MS = 40000;
  const form = document.getElementById("writing"),
    trouble = document.getElementById("trouble");
  /* Unsaved text waits in this tab, for this account alone, until the editor is opened again. */
  const backupKey = form && `paper:${form.dataset.user}:${form.getAttribute("action")}`;
  const SETTLED = "#settled";

  function complain(words, label, action) {
    const button = trouble.querySelector("button");
    trouble.hidden = false;
    trouble.querySelector("span").textContent = words;
    Object.assign(button, { hidden: !label, textContent: label || "", onclick: action || null });
  }

  function showState(words, css) {
    Object.assign(document.getElementById("saved"), { className: css, textContent: words });
  }

  /* Return whether the browser has kept the value. */
  function backUp(value) {
    try {
      sessionStorage.setItem(backupKey, JSON.stringify(value));
      return true;
    } catch (error) {
      return false;
    }
  }

  function readBackup() {
    try {
      return JSON.parse(sessionStorage.getItem(backupKey));
    } catch (error) {
      return null;
    }
  }

  const post = (address, body) =>
    fetch(address, { method: "POST", body, headers: { Accept: "application/json" } });

  /* Post one field. Without the form's ticket, a second wish is not taken for a repeat. */
  function postWish(address, name) {
    const body = new FormData();
    body.set("csrfmiddlewaretoken", form.elements.csrfmiddlewaretoken.value);
    body.set(name, "");
    return post(address, body);
  }

  /* `onStored` is called whenever the server holds exactly what the editor shows.
     `base` is the text that the edits began from; with it the server merges a stale save. */
  class Saver {
    constructor(editor, onStored) {
      Object.assign(this, { editor, onStored, isDirty: false, edits: 0, request: null, timer: 0 });
      if (!form) return;
      this.base = this.text;
      window.addEventListener("beforeunload", (event) => {
        if (this.isDirty) {
          backUp(this.unsaved);
          event.preventDefault();
          event.returnValue = "";
        }
      });
      this.restoreBackup();
      this.holdReport();
    }

    get version() {
      return form?.elements.version.value;
    }
    get text() {
      return this.editor.json;
    }

    get unsaved() {
      return { version: this.version, base: this.base, draft: this.text };
    }

    changed() {
      document.getElementById("restored").hidden = true;
      showState("未保存", "is-waiting");
      this.isDirty = true;
      this.edits += 1;
      this.saveBy = this.saveBy || Date.now() + MAX_UNSAVED_MS;
      this.saveLater(Math.min(QUIET_MS, this.saveBy - Date.now()));
    }

    /* Half-typed pinyin is not saved. */
    saveLater(wait) {
      clearTimeout(this.timer);
      this.timer = setTimeout(
        () => (this.editor.view.composing ? this.saveLater(COMPOSING_MS) : this.save()),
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

    /* The base is as long as the text, so it goes only when somebody else has written. */
    async send({ withBase = false } = {}) {
      const body = new FormData(form),
        { edits, unsaved } = this;
      body.set("draft", new Blob([unsaved.draft]));
      body.set(withBase ? "base" : "holds_base", withBase ? new Blob([unsaved.base]) : "");
      backUp(unsaved);
      this.saveBy = 0;
      this.hasConflict = false;
      showState("正在保存", "is-waiting");
      const response = await post(form.action, body);
      if (response.redirected || [401, 403].includes(response.status))
        return this.failed("登录已经到期，文字还在这一页上。", "去登录，文字会留着", () =>
          this.logIn(),
        );
      if (response.status === 404)
        return this.failed("这份文稿已经删除，文字还在这一页上。", "恢复文稿", () =>
          this.undelete(),
        );
      const answer = await response.json();
      if (answer.needsBase) return this.send({ withBase: true });
      this.hasConflict = response.status === 409;
      if (this.hasConflict) return this.failed(answer.why, "看两边的差别", () => this.compare());
      if (!response.ok) {
        backUp(null); /* a text that is refused must not come back with every reload */
        return this.failed(answer.why);
      }
      this.accepted(answer, unsaved.draft, edits !== this.edits);
      return true;
    }

    /* The version moves on only when the editor holds everything that the server has merged in. */
    accepted(answer, sent, hasTypedOn) {
      const isComposing = this.editor.view.composing;
      if (hasTypedOn || (answer.merged && isComposing)) {
        this.base = sent;
        if (!answer.merged) form.elements.version.value = answer.version;
        backUp(this.unsaved);
        this.saveLater(QUIET_MS);
        return;
      }
      Object.assign(window.daibiao.reportDocument.chipNames, answer.names);
      if (answer.merged) this.editor.takeIn(answer.document);
      else if (answer.corrected && !isComposing) this.editor.load(answer.document, false);
      this.stored(answer);
    }

    failed(words, label, action) {
      showState("保存失败", "is-late");
      complain(words, label, action);
      return false;
    }

    stored(answer) {
      this.isDirty = false;
      this.base = this.text;
      backUp(null);
      trouble.hidden = true;
      form.elements.version.value = answer.version;
      document.getElementById("report-name").textContent = answer.name;
      showState("已保存", "");
      this.onStored(answer);
    }

    async undelete() {
      await postWish(form.dataset.deletion, "restore");
      await this.save();
    }

    /* Have the draft stored as today's records give it. */
    follow() {
      return postWish(form.dataset.follow, "follow");
    }

    /* Reloading leads through the login page and back to the editor. */
    logIn() {
      if (!backUp(this.unsaved)) {
        complain("这个浏览器不能暂存文字。请先复制刚写的内容，再刷新页面登录。");
        return;
      }
      this.isDirty = false;
      location.reload();
    }

    /* Saving again first finds out whether the login and the conflict still stand. */
    async compare() {
      if ((await this.save()) || !this.hasConflict) return;
      form.elements.draft.value = this.text;
      form.elements.base.value = this.base;
      this.isDirty = false;
      form.submit();
    }

    restoreBackup() {
      if (location.hash === SETTLED) {
        backUp(null);
        history.replaceState(null, "", location.pathname);
      }
      const left = readBackup();
      if (!left || left.draft === this.text) return;
      this.editor.load(JSON.parse(left.draft), true);
      form.elements.version.value = left.version;
      this.base = left.base;
      this.changed();
      this.saveLater(0);
      document.getElementById("restored").hidden = false;
    }

    holdReport() {
      const note = document.getElementById("held"),
        isWaiting = () => this.editor.locks.has("held");
      const bodyOf = (wish) => {
        const body = new FormData(form);
        body.delete("draft");
        body.delete("base");
        body.set(wish, "1");
        return body;
      };
      const hold = (wish) =>
        post(note.dataset.address, bodyOf(wish))
          .then((response) => response.json())
          .then(({ who, version }) => {
            /* What the other person wrote meanwhile is shown before one goes on. */
            if (isWaiting() && !who && String(version) !== this.version) {
              if (this.isDirty && !backUp(this.unsaved)) return;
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

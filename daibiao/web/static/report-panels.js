/* 代表之家 report-panels.js: the parts of a paper's page that the server fills: a panel, and the dialog. */
(function () {
  "use strict";
  const { complain } = window.daibiao.reportSaving;

  /* Resolve to the HTML of a part; after saying why, to null if it did not come. */
  async function fetchPart(address, body) {
    try {
      const response = await fetch(address, {
        method: body ? "POST" : "GET",
        body,
        headers: { "HX-Request": "true" },
      });
      if (response.redirected || !(response.ok || response.status === 422)) throw new Error();
      return await response.text();
    } catch (error) {
      complain("没有打开，可能是连不上服务器或者登录已经到期。请稍后再试。");
      return null;
    }
  }

  class Panel {
    constructor(element) {
      Object.assign(this, { element, turn: 0, address: "" });
    }

    /* Resolve to whether it was filled. An answer that a later request has overtaken is dropped. */
    async load(address, body) {
      const turn = ++this.turn;
      this.address = address;
      this.element.setAttribute("aria-busy", "true");
      const html = await fetchPart(address, body);
      if (turn !== this.turn) return false;
      this.element.setAttribute("aria-busy", "false");
      if (html !== null) this.fill(html);
      return html !== null;
    }

    fill(html) {
      const unfolded = Array.from(
        this.element.querySelectorAll("details[id][open]"),
        (one) => one.id,
      );
      this.element.innerHTML = html;
      this.element.hidden = false;
      unfolded.forEach((id) => document.getElementById(id)?.setAttribute("open", ""));
      window.htmx.process(this.element);
      window.daibiao.warnOfLongTexts(this.element);
    }

    close() {
      this.turn += 1;
      this.address = "";
      this.element.textContent = "";
      this.element.hidden = true;
      this.element.setAttribute("aria-busy", "false");
    }
  }

  /* Its forms are sent as pages are, and the server answers with the paper and the dialog on it. */
  class Dialog extends Panel {
    constructor(element, onClosed) {
      super(element);
      element.addEventListener("cancel", (event) => {
        if (!this.mayDiscard()) event.preventDefault();
      });
      element.addEventListener("input", ({ target }) => {
        if (target.matches("form[method=post] textarea, form[method=post] input:not([type])"))
          this.hasTyped = true;
      });
      element.addEventListener("close", () => {
        if (element.open) return;
        element.textContent = "";
        history.replaceState(null, "", element.dataset.page);
        onClosed();
      });
      if (element.open) {
        element.removeAttribute("open");
        this.show();
      }
    }

    get isOpen() {
      return this.element.open;
    }

    fill(html) {
      super.fill(html);
      this.show();
    }

    show() {
      const { element } = this,
        title = element.querySelector("h2");
      this.hasTyped = false;
      element.classList.toggle("is-wide", Boolean(element.querySelector(".ev-head.is-wide")));
      element.setAttribute("aria-label", title ? title.textContent.trim() : "对话框");
      if (!element.open) element.showModal();
      element.scrollTop = 0;
      if (title) Object.assign(title, { tabIndex: -1 }).focus();
      window.daibiao.toWrong(element);
    }

    mayDiscard() {
      return !this.hasTyped || window.confirm("填写的内容还没有保存，关闭就会丢失。仍要关闭吗？");
    }

    close() {
      this.turn += 1;
      if (this.element.open) this.element.close();
    }
  }

  window.daibiao.reportPanels = { Panel, Dialog, fetchPart };
})();

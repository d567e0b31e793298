/* 代表之家 report-places.js: the card under the place in focus, which works like an input method.
   Arrows choose, Enter takes, and Tab goes to the next place. A typed number is the clerk's own;
   other words ask for one, and are answered in the same list. */
(function () {
  "use strict";
  const { fetchPart } = window.daibiao.reportPanels;
  const GAP_PIXELS = 6,
    PAUSE_MS = 120,
    DIGITS = /^[\d.\s]*$/;
  const isPhone = () => matchMedia("(max-width: 860px)").matches;
  const rankOf = (mark) => Number(mark.kind === "spelling");

  /* `events`: detail(address) for the pane, step(by) for Tab, left() for Escape, and
     dropped(entries) for what was typed ahead and has no blank. */
  class Places {
    constructor(element, editor, events) {
      Object.assign(this, { element, editor, events, marks: [], current: null, isBusy: false });
      this.turn = 0;
      this.enteredAhead = [];
      this.asking = null; /* a promise, while typed words wait for their answers */
      element.addEventListener("keydown", (event) => this.press(event));
      /* Letters that an input method is still composing are no question yet. */
      element.addEventListener("input", (event) =>
        event.isComposing ? this.highlight(null) : this.typed(),
      );
      element.addEventListener("compositionend", () => this.typed());
      element.addEventListener("click", ({ target }) => {
        if (target.closest("[data-skip]")) events.step(1);
        if (target.closest("[data-leave]")) this.leave();
      });
      window.addEventListener("resize", () => this.position());
    }

    get waiting() {
      return this.marks.filter((mark) => mark.isOpen);
    }
    get entry() {
      return this.element.querySelector(".place-entry input");
    }
    get options() {
      return Array.from(this.element.querySelectorAll("[role=option]"));
    }
    get highlighted() {
      return this.element.querySelector("[aria-selected=true]");
    }
    get control() {
      const list = this.element.querySelector("[role=listbox]");
      /* A phone's keyboard would cover the offers. */
      return (isPhone() ? list : this.entry || list) || this.element.querySelector("[data-leave]");
    }

    show(marks) {
      this.marks = marks;
      this.editor.show(marks);
      if (this.current && !this.isBusy) this.editor.focusMark(this.current.key);
    }

    /* Return the open place after or before one, or undefined at the end. */
    beside(mark, by) {
      const { waiting } = this,
        index = waiting.findIndex((one) => one.key === mark?.key);
      if (index >= 0 || !mark) return waiting[index + by];
      return by > 0 ? this.from(mark) : waiting.filter((one) => one.start < mark.start).pop();
    }

    /* Return the first open place that is not before one which has just been settled. */
    from(mark) {
      return this.waiting.find(
        (one) => (rankOf(one) - rankOf(mark) || one.start - mark.start) >= 0,
      );
    }

    async open(mark, { takesFocus = true } = {}) {
      const turn = ++this.turn,
        html = await fetchPart(`${this.element.dataset.address}?at=${mark.key}`);
      if (turn !== this.turn) return;
      const typedAhead = this.entry?.value;
      this.isBusy = false;
      if (html === null) return this.close();
      this.current = mark;
      this.element.innerHTML = html;
      this.element.hidden = false;
      this.asking = null;
      this.firstOptions = this.element.querySelector("[data-options]");
      this.firstHighlighted = this.highlighted;
      this.element.dataset.kind = mark.kind;
      const scope = document.getElementById("paragraph-scope");
      scope.textContent = "";
      scope.append(this.element.querySelector("[data-for-pane]"));
      if (this.enteredAhead.length) this.sendEnteredAhead(mark);
      if (typedAhead && this.entry?.name === "words") this.entry.value = typedAhead;
      this.editor.focusMark(mark.key);
      if (this.entry?.value) this.typed();
      else this.highlight(this.highlighted);
      this.position();
      if (takesFocus) this.control.focus({ preventScroll: true });
      this.reveal(takesFocus);
    }

    /* Show the answers to what the box holds now, or else the card's first options. */
    typed() {
      const words = this.entry.value.trim();
      this.asking = null;
      this.highlight(null);
      if (!this.entry.hasAttribute("data-asks") || this.isBusy) return;
      if (DIGITS.test(words)) {
        this.showOptions(this.firstOptions, false);
        return this.highlight(words ? null : this.firstHighlighted);
      }
      const query = new URLSearchParams({ at: this.current.key, words }),
        isLatest = () => this.asking === asking;
      const asking = new Promise((resolve) => setTimeout(resolve, PAUSE_MS))
        .then(() => isLatest() && fetchPart(`${this.element.dataset.address}?${query}`))
        .then((html) => isLatest() && this.showAnswers(html));
      this.asking = asking;
    }

    /* Without an answer from the server, the words stay a question, and so are not written. */
    showAnswers(html) {
      const holder = document.createElement("div");
      holder.innerHTML = html ?? "<div data-options data-asks></div>";
      const answers = holder.querySelector("[data-options]"),
        isQuestion = answers.hasAttribute("data-asks");
      this.asking = null;
      this.showOptions(isQuestion ? answers : this.firstOptions, isQuestion);
      this.highlight(isQuestion ? this.highlighted : null);
    }

    /* A question is never saved as the blank's text. */
    showOptions(options, isQuestion) {
      const shown = this.element.querySelector("[data-options]"),
        button = this.element.querySelector(".place-entry button");
      if (shown !== options) shown.replaceWith(options);
      this.entry.toggleAttribute("data-saves-on-leaving", Boolean(button) && !isQuestion);
      if (button) button.hidden = isQuestion;
      this.reveal(true);
    }

    /* Entries that came faster than their cards go into the blanks one by one, in their order. */
    sendEnteredAhead(mark) {
      const isQuestion = this.entry?.hasAttribute("data-asks") && !/\d/.test(this.enteredAhead[0]);
      if (mark.kind !== "blank" || !this.entry?.form || isQuestion) return this.dropEnteredAhead();
      this.entry.value = this.enteredAhead.shift();
      this.entry.form.requestSubmit();
    }

    dropEnteredAhead() {
      if (this.enteredAhead.length) this.events.dropped(this.enteredAhead.splice(0));
    }

    /* The pane keeps what it shows, so that it can be reached from the text. */
    close() {
      this.turn += 1;
      this.dropEnteredAhead();
      Object.assign(this, { current: null, isBusy: false, asking: null });
      this.element.hidden = true;
      this.element.textContent = "";
      this.editor.focusMark(null);
    }

    leave() {
      const mark = this.current;
      this.close();
      this.events.left(mark);
    }

    /* Until the next card comes, keys press nothing; digits wait in the box for the next blank. */
    beginPress() {
      this.isBusy = true;
      this.asking = null;
      this.sent = this.entry?.value;
      if (this.entry) this.entry.value = "";
    }

    refuse(why) {
      this.isBusy = false;
      this.dropEnteredAhead();
      const alert = this.element.querySelector("[role=alert]");
      if (!alert) return;
      if (this.entry) Object.assign(this.entry, { value: this.sent, readOnly: false });
      Object.assign(alert, { hidden: false, textContent: why });
      this.control.focus();
      this.entry?.select();
    }

    highlight(option) {
      const list = this.element.querySelector("[role=listbox]");
      this.options.forEach((one) => one.setAttribute("aria-selected", one === option));
      for (const control of [this.entry, list].filter(Boolean))
        if (option) control.setAttribute("aria-activedescendant", option.id);
        else control.removeAttribute("aria-activedescendant");
      this.events.detail(option?.dataset.detail || this.element.firstElementChild.dataset.detail);
    }

    press(event) {
      /* During a composition these keys belong to the input method; Safari says so only by 229. */
      if (event.isComposing || event.keyCode === 229) return;
      const action = {
        ArrowDown: () => this.move(1),
        ArrowUp: () => this.move(-1),
        Enter: () => event.repeat || this.take(),
        Tab: () => this.events.step(event.shiftKey ? -1 : 1),
        Escape: () => this.leave(),
      }[event.key];
      if (!action) return;
      event.preventDefault();
      event.stopPropagation();
      if (!this.isBusy) return action();
      const typed = this.entry?.value.trim(),
        isEntered = event.key === "Enter" && typed;
      if (isEntered) this.enteredAhead.push(typed);
      /* What is typed after any other key, which is dropped, would go into the wrong blank. */
      if (this.entry) Object.assign(this.entry, { value: "", readOnly: !isEntered });
    }

    move(by) {
      const { options } = this,
        index = options.indexOf(this.highlighted),
        next = index < 0 ? Math.min(0, by) : index + by;
      const option = options[(next + options.length) % options.length];
      this.highlight(option);
      option?.scrollIntoView({ block: "nearest" });
    }

    /* An answer that was not yet shown is not taken: it needs another Enter. */
    async take() {
      if (this.asking) {
        const words = this.entry.value;
        await this.asking;
        if (this.highlighted || this.isBusy || this.entry?.value !== words) return;
      }
      if (this.highlighted) this.highlighted.click();
      else if (this.entry?.matches("[data-saves-on-leaving]") && this.entry.value.trim())
        this.entry.form.requestSubmit();
    }

    position() {
      const box = this.current && this.editor.boxOf(this.current);
      if (!box) return;
      const page = this.element.parentElement,
        frame = page.getBoundingClientRect(),
        widest = page.clientWidth - this.element.offsetWidth - GAP_PIXELS,
        left = Math.max(GAP_PIXELS, Math.min(box.left - frame.left - GAP_PIXELS, widest));
      this.element.style.setProperty("--left", `${left + page.scrollLeft}px`);
      this.element.style.setProperty(
        "--top",
        `${box.bottom - frame.top + page.scrollTop + GAP_PIXELS}px`,
      );
    }

    /* Scroll no further than it takes to show both the place and its card. */
    reveal(mayJump) {
      /* On a phone a wide table scrolls sideways. */
      const cell = isPhone() && this.editor.view.dom.querySelector("td:has(.in-focus)");
      if (cell) cell.scrollIntoView({ block: "nearest", inline: "nearest" });
      const box = this.editor.boxOf(this.current),
        page = this.element.parentElement;
      if (!box) return;
      const top = document.querySelector(".ed-bar").getBoundingClientRect().bottom,
        room = innerHeight - top - this.element.offsetHeight,
        isShown = box.top > top && box.bottom < top + room - 2 * GAP_PIXELS;
      if (isShown || !(mayJump || isPhone())) return;
      const wanted = top + Math.max(0, (room - box.bottom + box.top) / 2),
        by = Math.max(box.top - wanted, box.bottom - top - room + 2 * GAP_PIXELS);
      (isPhone() ? window : page).scrollBy(0, by);
    }
  }

  window.daibiao.reportPlaces = { Places, isPhone };
})();

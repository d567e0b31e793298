/* 代表之家 report.js: a paper's page. It joins the editor, the card of a place, the pane and the dialog. */
(function () {
  "use strict";
  const { Saver, complain, post } = window.daibiao.reportSaving,
    { Panel, Dialog } = window.daibiao.reportPanels,
    { Places, isPhone } = window.daibiao.reportPlaces,
    { chipNames } = window.daibiao.reportDocument;
  const byId = (id) => document.getElementById(id);
  const paper = byId("paper"),
    count = byId("count"),
    mayWrite = paper.hasAttribute("data-may-write"),
    loaded = JSON.parse(byId("report-document").textContent);
  const SECOND_LOOK_MS = 5000;
  let version = String(loaded.version),
    sentence = null /* the paragraph and the sentence that the drawer is about */,
    lastPlace = null,
    sideTimer = 0,
    sideLoaded = Promise.resolve(),
    queue = Promise.resolve(),
    isUntouched = true;

  Object.assign(chipNames, loaded.names);
  const editor = new window.daibiao.ReportEditor(paper, loaded.document, {
    changed() {
      if (!places.entry?.value) places.close();
      byId("paragraph-scope").textContent = "";
      saver.changed();
    },
    moved,
    rewritten,
  });
  const side = new Panel(byId("side")),
    drawer = new Panel(byId("ev")),
    dialog = new Dialog(byId("dialog"), dialogClosed),
    saver = new Saver(editor, stored);
  const places = new Places(byId("place"), editor, {
    detail: (address) => isPhone() || showDetail(address),
    step: (by) => afterSaving(() => step(by)),
    left: (mark) => editor.putCaretAfter(mark) || count.focus(),
    dropped: (entries) => complain(`接着输入的“${entries.join("”“")}”没有填上，请再填一次。`),
  });

  /* ── one action at a time, on the text as it is stored ── */
  function enqueue(action) {
    document.body.classList.add("is-working");
    const done = queue
      .then(action)
      .catch(() => complain("没有办成，可能是连不上服务器或者登录已经到期。请刷新页面后再试。"))
      .then(() => document.body.classList.toggle("is-working", queue !== done));
    queue = done;
  }

  const unsentBox = () =>
    Array.from(document.querySelectorAll("[data-saves-on-leaving]")).find((box) =>
      box.value.trim(),
    );

  /* What was typed into a card or the pane is saved like the text, unless it is refused. */
  function afterSaving(action) {
    enqueue(async () => {
      await places.asking; /* its answer says whether the typed words are a question */
      const box = unsentBox();
      if (box && !(await send(box.form, new FormData(box.form), { goesOn: false }))) return;
      if (!(await saver.save())) return;
      await sideLoaded;
      await action();
    });
  }

  function stored(answer) {
    version = String(answer.version);
    byId("pressed").innerHTML = answer.notice || "";
    if (sentence && (answer.notice || !drawer.element.contains(document.activeElement)))
      showSentence();
    reloadSide();
  }

  /* ── the pane ─────────────────────────────────────── */
  function reloadSide() {
    clearTimeout(sideTimer);
    sideLoaded = side.load(side.element.dataset.address).then((isNew) => isNew && readSide());
    return sideLoaded;
  }

  /* Have the draft stored by today's records, and show that. A mere reader stores nothing. */
  async function followRecords() {
    if (mayWrite) await saver.follow();
    await reloadSide();
  }

  async function readSide() {
    const todos = byId("todos");
    if (saver.isDirty || editor.view.composing) return reloadSideLater();
    if (todos.dataset.version !== version) return takeInLatest();
    places.show(JSON.parse(byId("marks").textContent));
    count.textContent = `${byId("todo-count").textContent.trim()} ›`;
    count.hidden = !places.waiting.length;
    if (byId("sign")) byId("sign").hidden = "signed" in todos.dataset;
    if (todos.querySelector("[data-unread]")) reloadSideLater();
    if (paper.dataset.formulas) showFormulaResults();
  }

  /* Nothing waits for these, and the export has them whether or not they come. */
  async function showFormulaResults() {
    const answer = await fetch(paper.dataset.formulas)
      .then((response) => response.json())
      .catch(() => null);
    if (String(answer?.version) === version && !saver.isDirty) editor.showResults(answer.cells);
  }

  function reloadSideLater() {
    const isInUse = () => document.hidden || side.element.contains(document.activeElement);
    sideTimer = setTimeout(() => (isInUse() ? reloadSideLater() : reloadSide()), SECOND_LOOK_MS);
  }

  /* The records, a model or a colleague changed the text. */
  async function takeInLatest() {
    const response = await fetch(paper.dataset.text, {
        headers: { Accept: "application/json", "HX-Request": "true" },
      }),
      answer = await response.json();
    if (saver.isDirty || unsentBox()) return;
    Object.assign(chipNames, answer.names);
    places.close();
    byId("paragraph-scope").textContent = "";
    editor.takeIn(answer.document);
    if (mayWrite) saver.stored(answer);
    else stored(answer);
    await sideLoaded;
  }

  function showDetail(address) {
    sentence = null;
    if (!address) drawer.close();
    else if (address !== drawer.address) drawer.load(address);
  }

  /* While there is unsaved text the server numbers the paragraphs differently; saving calls this again. */
  function showSentence(position) {
    sentence = [Math.max(0, editor.indexAt(position)), editor.sentenceAt(position)];
    const address = `${drawer.element.dataset.address}?index=${sentence[0]}&sentence=${sentence[1]}`;
    return saver.isDirty ? null : drawer.load(address);
  }

  const isShown = (position) =>
    sentence?.[0] === editor.indexAt(position) && sentence[1] === editor.sentenceAt(position);

  function closeDrawer() {
    sentence = null;
    drawer.close();
  }

  async function openDrawer(address) {
    sentence = null;
    dialog.close();
    if (await drawer.load(address)) drawer.element.focus();
  }

  function moved() {
    if (!mayWrite) return;
    byId("kind").value = editor.kind;
    byId("table-tools").hidden = !editor.isInTable;
    if (sentence && !isShown() && !unsentBox()) showSentence();
  }

  /* ── places ───────────────────────────────────────── */
  async function openPlace(mark, options) {
    lastPlace = mark;
    if (isPhone()) closeDrawer();
    if (mayWrite) return places.open(mark, options);
    editor.focusMark(mark.key);
    editor.scrollTo(mark.paragraph);
  }

  /* Tab stops at the end, so that it is no trap; the count goes round. */
  function step(by, { goesRound = false } = {}) {
    const next = places.beside(lastPlace, by) || (goesRound && places.waiting[0]);
    return next ? openPlace(next) : finish();
  }

  function finish() {
    places.close();
    lastPlace = null;
    (places.waiting.length ? count : byId("sign") || paper).focus();
  }

  function pressPaper(event) {
    const chip = event.target.closest("[data-code]"),
      point = { left: event.clientX, top: event.clientY },
      positionOf = () =>
        chip?.isConnected ? editor.view.posAtDOM(chip, 0) : editor.view.posAtCoords(point)?.pos;
    afterSaving(async () => {
      const position = positionOf(),
        key = position === undefined ? "" : editor.markAt(position, { isExact: Boolean(chip) }),
        mark = mayWrite && places.marks.find((one) => key && one.key === key);
      /* Any other words are pressed to be edited, so the caret stays there. */
      if (mark) return openPlace(mark, { takesFocus: mark.kind === "blank" || Boolean(chip) });
      places.close();
      byId("paragraph-scope").textContent = "";
      if (chip?.isConnected) return openChip(chip);
      if (position !== undefined && !isShown(position)) await showSentence(position);
    });
  }

  function openChip(chip) {
    const address = new URL(chip.href);
    address.searchParams.set("n", editor.chipIndex(chip));
    return openDrawer(address.href);
  }

  function goTo(link) {
    const mark = places.marks.find((one) => one.key && one.key === link.dataset.place);
    places.close();
    dialog.close();
    return mark ? openPlace(mark) : editor.scrollTo(link.hash.slice(2));
  }

  /* A refusal goes to its cause. */
  async function sign(link) {
    await followRecords();
    const blocking = places.waiting.find((mark) => mark.blocks);
    if (!blocking) return openDialog(link.href);
    complain(`还有${places.waiting.length}处，请先办这一处。`);
    return openPlace(blocking);
  }

  /* ── the dialog ───────────────────────────────────── */
  function openDialog(address, body) {
    document.querySelectorAll("details.menu[open]").forEach((menu) => (menu.open = false));
    return dialog.load(address, body);
  }

  function dialogClosed() {
    if (places.current && !places.isBusy) places.control.focus();
    else if (!places.isBusy) reloadSide();
  }

  function rewritten(text, isOfParagraph = true) {
    const index = editor.indexAt();
    afterSaving(() => {
      const body = new FormData(byId("writing"));
      if (isOfParagraph) body.set("index", index);
      body.set("text", text);
      return openDialog(drawer.element.dataset.rewrite, body);
    });
  }

  /* ── edits that the server makes ──────────────────── */
  /* Resolve to whether the edit was made. With `goesOn` the next open place follows. */
  async function send(form, body, { goesOn }) {
    const isOfCard = places.element.contains(form);
    const refuse = (why) => {
      if (isOfCard) places.refuse(why);
      else if (dialog.isOpen) window.alert(why);
      else complain(why);
      return false;
    };
    if (isOfCard && !places.isBusy) places.beginPress();
    if (!(await saver.save())) return refuse("正文还没有存上，这一处没有改动。");
    if (form.dataset.afterSave === "same" && body.get("version") !== version)
      return refuse("正文刚有改动，位置可能变了，请重新点这一处。");
    if (form.closest("[data-panel]")) body.set("index", sentence?.[0] ?? body.get("index"));
    body.set("version", version);
    editor.lock("decision", true);
    const response = await post(form.getAttribute("action"), body).catch(() => null),
      answer = await response?.json().catch(() => null);
    editor.lock("decision", false);
    if (!answer) return refuse("没有办成，可能是连不上服务器或者登录已经到期。");
    if (!response.ok) return refuse(answer.why);
    if (!isOfCard) form.reset(); /* its box may hold the first digits for the next blank */
    places.isBusy = true;
    dialog.close();
    if (!sentence) drawer.close();
    byId("paragraph-scope").textContent = "";
    Object.assign(chipNames, answer.names);
    editor.load(answer.document, true);
    saver.stored(answer);
    await sideLoaded;
    const next = goesOn && lastPlace && (places.from(lastPlace) || places.waiting[0]);
    if (next) await openPlace(next);
    else if (goesOn) finish();
    else places.close();
    return true;
  }

  document.addEventListener("submit", (event) => {
    const form = event.target,
      button = event.submitter;
    if (form.matches("[data-save-first]") && !form.isSaved) {
      event.preventDefault();
      afterSaving(() => Object.assign(form, { isSaved: true }).requestSubmit(button));
    }
    if (!form.matches("[data-after-save], [data-drawer], [data-dialog]")) return;
    event.preventDefault();
    const body = new FormData(form),
      address = form.getAttribute("action"),
      isOfCard = places.element.contains(form);
    if (button?.name) body.set(button.name, button.value);
    if (form.matches("[aria-busy=true]") || (isOfCard && places.isBusy)) return;
    if (isOfCard) places.beginPress();
    form.setAttribute("aria-busy", "true");
    const run = () => {
      if (form.matches("[data-after-save]"))
        return send(form, body, { goesOn: isOfCard || form.matches("[data-goes-on]") });
      const open = form.matches("[data-dialog]") ? openDialog : openDrawer;
      return form.method === "get"
        ? open(`${address}?${new URLSearchParams(body)}`)
        : open(address, body);
    };
    if (isOfCard || unsentBox()?.form === form) enqueue(run);
    else afterSaving(run);
    enqueue(() => form.removeAttribute("aria-busy"));
  });

  /* Each of these waits for the text to be saved. */
  const LINKS = [
    ["#count", () => step(1, { goesRound: true })],
    ["#sign", sign],
    ["a[data-place]", goTo],
    ["a[data-dialog]", (link) => (!dialog.isOpen || dialog.mayDiscard()) && openDialog(link.href)],
    ["a[data-drawer]", (link) => openDrawer(link.href)],
    ["a[data-copies]", (link) => void window.daibiao.downloadArchive(link)],
    ["a[data-after-save]", (link) => (location.href = link.href)],
    ["#steer", async () => (await showSentence()) && drawer.element.focus()],
    ["#ev [data-close]", closeDrawer],
  ];
  const BUTTONS = [
    ["#dialog [data-close]", () => dialog.mayDiscard() && dialog.close()],
    ["[data-command]", ({ dataset }) => editor.run(dataset.command)],
    ["[data-hide]", (button) => button.closest(".note").remove()],
  ];
  document.addEventListener("click", (event) => {
    isUntouched = false;
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    const entry = [...LINKS, ...BUTTONS].find(([selector]) => event.target.closest(selector));
    if (entry) {
      const run = entry[1].bind(null, event.target.closest(entry[0]));
      event.preventDefault();
      if (event.target.closest(".menu-list a, #steer"))
        event.target.closest("details").open = false;
      if (LINKS.includes(entry)) afterSaving(run);
      else run();
    } else if (event.target.closest("#paper > *")) {
      if (event.target.closest("[data-code]")) event.preventDefault();
      pressPaper(event);
    }
  });
  document.addEventListener("keydown", (event) => {
    isUntouched = false;
    if (event.isComposing || dialog.isOpen) return;
    if ((event.ctrlKey || event.metaKey) && event.key.toLowerCase() === "s") {
      event.preventDefault();
      afterSaving(() => {});
    } else if (event.key === "F8") {
      event.preventDefault();
      afterSaving(() => step(event.shiftKey ? -1 : 1, { goesRound: true }));
    } else if (event.key === "Enter" && event.target.matches("#paper [data-code]")) {
      event.preventDefault();
      event.target.click();
    } else if (event.key === "Escape" && !document.querySelector("details.menu[open]")) {
      if (places.current) places.close();
      else if (drawer.element.contains(event.target) && !unsentBox()) closeDrawer();
    }
  });
  window.addEventListener("beforeunload", (event) => {
    if (!unsentBox()) return;
    event.preventDefault();
    event.returnValue = "";
  });
  /* On a narrow screen the card and the drawer have the same place. */
  window.addEventListener("resize", () => isPhone() && places.current && closeDrawer());
  /* A record may have been corrected in another window. */
  window.addEventListener("focus", () => {
    if (!(saver.isDirty || dialog.isOpen || unsentBox())) enqueue(followRecords);
  });

  editor.scrollTo(location.hash.slice(2));
  enqueue(async () => {
    if (byId("writing")?.hasAttribute("data-is-preview")) await followRecords();
    else await (side.element.querySelector("[data-pending]") ? reloadSide() : readSide());
    const isWanted = "opensFirst" in places.element.dataset && !location.hash && !dialog.isOpen;
    if (!(isWanted && isUntouched && places.waiting.length)) return;
    /* What was said of the upload must not scroll away with the top of the paper. */
    const notes = byId("main").querySelector(".said-notes");
    if (notes && isPhone()) return;
    if (notes) document.querySelector(".ed-pane").prepend(notes);
    await openPlace(places.waiting[0]);
  });
  if (!mayWrite) return;

  /* An edit that reaches every copy says so first, and a phone's keyboard comes only when asked for. */
  const guard = byId("guard");
  function setGuard(isGuarded) {
    guard.hidden = !isGuarded;
    byId("tools").hidden = isGuarded;
    editor.lock("guard", isGuarded);
  }
  setGuard(isPhone() || "always" in guard.dataset);
  guard.querySelector("button").addEventListener("click", () => {
    setGuard(false);
    places.position();
    editor.view.focus();
  });
  byId("kind").addEventListener("change", (event) => editor.setKind(event.target.value));
  byId("edit").hidden = true;
  window.daibiao.reportEditor = editor;
})();

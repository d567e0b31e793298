/* 代表之家 typed-saving.js: saves the rows that are typed into a list, one at a time, and undoes them.
   Nothing that was typed is ever replaced by an answer. */
(function () {
  "use strict";
  const cells = window.daibiao.typedCells,
    { table, rowOf, noteOf, cellsOf, cellOf, inputsOf, changedCells, isUnsaved } = cells;
  const NOT_REACHED = "没有连上，还没有保存。连上以后再按回车",
    LOGGED_OUT = "登录已经到期，还没有保存。请在新窗口里登录，再回来按回车",
    TOO_LARGE = 413,
    CONFLICT = 409,
    DECIDER = "decided_by",
    RECOUNT_DELAY = 600; // ms without a save, before the counts are fetched again
  const undoable = []; // the saves of this page, the last one last
  let queue = Promise.resolve(),
    token = "",
    decider = "",
    recountTimer = 0;

  const textsOf = (row) => JSON.stringify(inputsOf(row).map((cell) => cell.value));
  const stateOf = (row) => row.querySelector(".book-state");
  const parse = (html) => new DOMParser().parseFromString(html, "text/html");

  /* Fetches the words to offer, and the CSRF token, which a new login replaces. */
  async function connect() {
    const answer = await fetch(table().dataset.typed, { headers: { "HX-Request": "true" } });
    if (!answer.ok || answer.redirected) return answer;
    const found = await answer.json();
    token = found.token;
    for (const [name, words] of Object.entries(found.offers)) if (words.length) offer(name, words);
    return answer;
  }

  async function offer(name, words) {
    await cells.whileComposing();
    const list = cells.listOf(name);
    list.textContent = "";
    list.append(...words.map((word) => new Option(word)));
  }

  async function post(body, isRetry) {
    if (!token || isRetry) {
      const connected = await connect();
      if (!connected.ok) return connected;
    }
    const shown = Array.from(table().tHead.querySelectorAll("[data-name]"));
    body.set("town", table().dataset.town);
    body.set("shown", shown.map((heading) => heading.dataset.name).join("."));
    const headers = { "X-CSRFToken": token, "HX-Request": "true" },
      answer = await fetch(table().dataset.typed, { method: "POST", body, headers });
    return answer.status === 403 && !isRetry ? post(body, true) : answer;
  }

  /* Returns the answer's rows, or else the words that say why there are none. */
  async function exchange(body) {
    let answer, page;
    try {
      answer = await post(body);
      if (answer.status === 401 || answer.redirected) return { failure: LOGGED_OUT };
      page = parse(`<table>${await answer.text()}`);
    } catch (notReached) {
      return { failure: NOT_REACHED };
    }
    const note = page.querySelector(".book-note"),
      reason = answer.status === TOO_LARGE ? "内容太长" : `错误${answer.status}`;
    if (!note) return { failure: `没有保存（${reason}），写的都还在` };
    return { answer, note, stored: page.querySelector("tr[data-seen]") };
  }

  function bodyOf(row, sent) {
    const body = new URLSearchParams({ row: row.dataset.row, seen: row.dataset.seen });
    /* The ticket makes a second send of a new row a correction of the first. */
    if (!row.dataset.row && !row.ticket) {
      const random = Array.from(crypto.getRandomValues(new Uint32Array(4)));
      row.ticket = random.map((part) => part.toString(36)).join("");
    }
    body.set("ticket", row.ticket || "");
    decider = cellOf(row, DECIDER)?.value.trim() || decider;
    for (const [cell, text] of sent) body.set(cell.dataset.cell, text);
    body.set(DECIDER, decider);
    for (const mark of row.confirmed || []) body.append("confirmed", mark);
    return body;
  }

  /* Takes the stored row's state, and its texts into the cells that hold nothing newer. */
  function takeStored(row, stored, sent) {
    Object.assign(row.dataset, stored.dataset);
    row.className = stored.className;
    row.cells[0].replaceWith(stored.cells[0]);
    stateOf(row).replaceWith(stateOf(stored));
    window.htmx.process(stateOf(row));
    for (const place of row.querySelectorAll("td[data-name]")) {
      const theirs = stored.querySelector(`[data-name="${place.dataset.name}"]`),
        cell = place.querySelector("[data-cell]");
      if (theirs) takeCell(place, theirs, cell, sent.get(cell));
    }
  }

  function takeCell(place, theirs, cell, sentText) {
    place.querySelector("span")?.remove();
    place.prepend(...theirs.children);
    place.className = theirs.className;
    place.toggleAttribute("data-open", "open" in theirs.dataset);
    if (!cell) return;
    const typed = cell.value,
      saved = sentText ?? cell.defaultValue,
      isBeingRead = sentText !== undefined && cell === document.activeElement;
    /* A name that she has just typed stays in sight, so that she can check it. */
    if (cells.isPrivate(cell) && saved && cells.textOf(place))
      place.firstElementChild.textContent = saved;
    cells.takeText(cell);
    if (isBeingRead || cells.isPrivate(cell)) cell.defaultValue = saved;
    const wanted = typed === saved ? cell.defaultValue : typed;
    if (cell.value !== wanted) cell.value = wanted;
  }

  /* Puts a note beneath the row. What she typed into the former note's inputs is kept. */
  function showNote(row, note, isRefusal) {
    const former = noteOf(row),
      hadFocus = former?.contains(document.activeElement),
      place = note.cells[0];
    for (const input of isRefusal && former ? former.querySelectorAll("[data-cell]") : []) {
      note.querySelector(`[data-cell="${input.dataset.cell}"]`)?.parentNode.remove();
      place.append(input.parentNode);
    }
    const words = place.textContent.trim();
    if (isRefusal) {
      const drop = Object.assign(document.createElement("button"), { type: "button" });
      drop.className = "btn btn-sm btn-quiet";
      drop.textContent = row.dataset.row ? "不改了" : "不要这一行";
      drop.dataset.drop = "";
      place.append(" ", drop);
    }
    place.colSpan = row.cells.length;
    if (hadFocus) cellsOf(row)[0]?.focus();
    former?.remove();
    if (words) row.after(note);
    for (const cell of cellsOf(row)) {
      const isWrong = note.querySelector(`[data-wrong="${cell.dataset.cell}"]`) !== null;
      cell.setAttribute("aria-invalid", isWrong);
    }
    window.daibiao.say([note.dataset.outcome, words].filter(Boolean).join("："));
  }

  function showFailure(row, words) {
    const note = parse('<table><tr class="book-note no-print"><td><p class="is-refusal">');
    note.querySelector("p").textContent = words;
    showNote(row, note.querySelector("tr"), true);
  }

  /* Writes a word in front of the row's state; without one, takes it away. */
  function mark(row, word, isRefusal) {
    stateOf(row).querySelector("b")?.remove();
    if (!row.dataset.row) stateOf(row).textContent = "";
    if (!word) return;
    const label = Object.assign(document.createElement("b"), { textContent: `${word} ` });
    label.className = isRefusal ? "is-refusal" : "";
    stateOf(row).prepend(label);
  }

  async function send(row) {
    if (!row.isConnected || !isUnsaved(row)) return;
    const isNew = !row.dataset.row,
      sent = new Map((isNew ? inputsOf(row) : changedCells(row)).map((one) => [one, one.value]));
    row.refusedAs = textsOf(row);
    row.isSending = true;
    mark(row, "正在保存");
    const { failure, answer, note, stored } = await exchange(bodyOf(row, sent));
    await cells.whilePressed();
    if (rowOf(document.activeElement) === row) await cells.whileComposing();
    row.isSending = false;
    if (stored && (answer.ok || answer.status === CONFLICT))
      takeStored(row, stored, answer.ok ? sent : new Map());
    if (failure) showFailure(row, failure);
    else showNote(row, note, !answer.ok);
    mark(row, answer?.ok ? "已保存" : "没有保存", !answer?.ok);
    if (!answer?.ok) return;
    undoable.push({ row, isNew, act: note.dataset.act, block: row.block });
    row.refusedAs = row.confirmed = row.ticket = row.block = null;
    cells.close(row);
    afterWriting();
  }

  /* A row that was refused goes again only if it was changed, or is asked for. */
  function save(row, isAskedFor) {
    queue = queue
      .then(() => (isAskedFor || row.refusedAs !== textsOf(row)) && send(row))
      .catch((error) => {
        showFailure(row, "页面出了错，这一行可能没有保存。请刷新后核对");
        console.error(error);
      });
  }

  /* Forgets what was typed into a row: a new one goes, and a stored one is as it was. */
  function drop(row) {
    noteOf(row)?.remove();
    if (!row.dataset.row) return row.remove();
    for (const cell of cellsOf(row)) {
      cell.value = cell.defaultValue;
      cell.removeAttribute("aria-invalid");
    }
    row.refusedAs = row.confirmed = row.block = null;
    mark(row, "");
    cells.close(row);
  }

  async function takeBack() {
    if (!undoable.length) return;
    const { row, isNew, act, block } = undoable[undoable.length - 1],
      body = new URLSearchParams({ row: row.dataset.row, act, undo: "1" }),
      { failure, answer, note, stored } = await exchange(body);
    if (failure || !stored) return showFailure(row, "没有撤销成，这一行仍然登记着");
    undoable.pop();
    for (const cell of cellsOf(row)) if (cells.isPrivate(cell)) cell.value = cell.defaultValue = "";
    takeStored(row, stored, new Map());
    note.dataset.outcome = answer.ok ? "已撤销" : "";
    showNote(row, note, false);
    mark(row, answer.ok ? "已撤销" : "没有撤销", !answer.ok);
    if (answer.ok && isNew) for (const cell of cellsOf(row)) cell.remove();
    row.scrollIntoView({ block: "nearest" });
    afterWriting();
    /* The rows of one pasted block go back together. */
    if (block && undoable[undoable.length - 1]?.block === block) await takeBack();
  }

  function undo() {
    queue = queue.then(takeBack);
  }

  function afterWriting() {
    document.querySelector("[data-undo]").hidden = !undoable.length;
    clearTimeout(recountTimer);
    recountTimer = setTimeout(() => recount().catch(() => null), RECOUNT_DELAY);
  }

  /* Takes the counts from the list as it is now, and the warnings that saving has left. */
  async function recount() {
    const answer = await fetch(window.location.href);
    if (!answer.ok || answer.redirected) return;
    const page = parse(await answer.text()),
      warnings = page.querySelector(".said-notes");
    await cells.whilePressed();
    for (const part of document.querySelectorAll("[data-renewed]")) {
      const fresh = page.querySelector(`[data-renewed="${part.dataset.renewed}"]`);
      if (!fresh || part.contains(document.activeElement)) continue;
      part.replaceWith(fresh);
      window.htmx.process(fresh);
    }
    if (!warnings) return;
    document.querySelector(".said-notes")?.remove();
    document.getElementById("main").prepend(warnings);
  }

  /* The saves of a list that a filter has replaced can no longer be shown. */
  document.addEventListener("htmx:afterSwap", (event) => {
    if (event.detail.target?.id === "list") undoable.length = 0;
  });

  window.daibiao.typedSaving = { connect, offer, post, save, drop, undo };
})();

/* 代表之家 report-editor.js: the ProseMirror view of a report. It knows nothing of the server. */
(function () {
  "use strict";
  const PM = window.ProseMirror,
    { Decoration, DecorationSet, TextSelection } = PM;
  const { schema, serialize, blocksOf, characterPositions } = window.daibiao.reportDocument;
  const { folding, unfold } = window.daibiao.reportFolding;
  const MIN_REWRITE_LENGTH = 20;
  const SOURCE_MARK = /[［[【](?:\d{1,3}(?:[,，、 ]+\d{1,3})*|无)[］\]】]/;
  const MAX_CAPTION_LENGTH = 40;
  const MAX_NARROW_COLUMNS = 5;

  /* Decorations that are set by a transaction's meta of this name, and move along with the text. */
  const decorationsNamed = (name) =>
    new PM.Plugin({
      state: {
        init: () => DecorationSet.empty,
        apply: (tr, set) => tr.getMeta(name) || set.map(tr.mapping, tr.doc),
      },
      props: {
        decorations(state) {
          return this.getState(state);
        },
      },
    });
  const marked = decorationsNamed("marks"),
    focused = decorationsNamed("focus"),
    calculated = decorationsNamed("results");

  const isPictured = (block) =>
    block?.node.children.some((child) => child.type === schema.nodes.picture) &&
    !block.node.textContent.trim();

  function layoutOf({ node, pos, kind }, index, blocks) {
    const isCaption =
      isPictured(blocks[index - 1]) &&
      kind === "body" &&
      node.textContent.length <= MAX_CAPTION_LENGTH &&
      !/[。；：，！？]$/.test(node.textContent);
    const end = pos + node.nodeSize;
    const made = [
      Decoration.node(pos, end, {
        id: "p" + index,
        class: isCaption || isPictured(blocks[index]) ? "pictured" : "",
      }),
    ];
    const stop = kind.startsWith("heading")
      ? node.textBetween(0, node.content.size, "", "*").indexOf("。")
      : -1;
    if (stop >= 0) made.push(Decoration.inline(pos + stop + 2, end - 1, { class: "run-in" }));
    return made;
  }

  const layoutSet = (doc) => DecorationSet.create(doc, blocksOf(doc).flatMap(layoutOf));
  const layout = new PM.Plugin({
    state: {
      init: (_, { doc }) => layoutSet(doc),
      apply: (tr, set) => (tr.docChanged ? layoutSet(tr.doc) : set),
    },
    props: {
      decorations(state) {
        return this.getState(state);
      },
    },
  });

  const textsOf = (node) => node.children.map((child) => child.textContent);
  const linesOf = (block) =>
    block.isTextblock ? [block.textContent] : block.children.map((row) => textsOf(row).join("\t"));

  /* Return what a node says, whatever its fields: those of typed words move only on the server. */
  const wordsByNode = new WeakMap();
  function wordsOf(node) {
    if (node.isText) return node.text;
    if (!wordsByNode.has(node)) {
      const attrs = JSON.stringify({ ...node.attrs, recipe: null, origin: null, widths: null });
      wordsByNode.set(
        node,
        `<${node.type.name} ${attrs}>${node.children.map(wordsOf).join("")}</>`,
      );
    }
    return wordsByNode.get(node);
  }

  function hasWideTable(doc) {
    let isWide = false;
    doc.forEach((node) => {
      if (node.isTextblock) return;
      let columns = 0;
      node.firstChild.forEach((cell) => (columns += cell.attrs.colspan));
      isWide = isWide || columns > MAX_NARROW_COLUMNS;
    });
    return isWide;
  }

  const setKind = (kind) => (state, dispatch) => {
    const { $from } = state.selection;
    if ($from.parent.type !== schema.nodes.paragraph) return false;
    dispatch(state.tr.setNodeAttribute($from.before(), "kind", kind));
    return true;
  };

  /* The text keeps its kind, recipe and origin; the other half is a plain paragraph. */
  function enter(state, dispatch) {
    const { $from, empty } = state.selection,
      blank = schema.node("paragraph");
    if (PM.isInTable(state)) {
      if ($from.index(1) < $from.node(1).childCount - 1) return PM.goToNextCell(1)(state, dispatch);
      const tr = state.tr.insert($from.after(1), blank);
      dispatch(tr.setSelection(TextSelection.create(tr.doc, $from.after(1) + 1)));
    } else if (empty && $from.parentOffset === 0 && $from.parent.content.size)
      dispatch(state.tr.insert($from.before(), blank));
    else return PM.splitBlockAs(() => ({ type: blank.type, attrs: blank.attrs }))(state, dispatch);
    return true;
  }

  /* A paragraph that was cut keeps its origin in the uploaded file. A copy is a new paragraph. */
  function withoutTakenOrigins(slice, view) {
    if (view.dragging?.move) return slice;
    const taken = new Set(blocksOf(view.state.doc).map(({ node }) => String(node.attrs.origin)));
    const blocks = slice.content.content.map((node) =>
      node.attrs.origin && taken.has(String(node.attrs.origin))
        ? node.type.create({ ...node.attrs, origin: null }, node.content)
        : node,
    );
    return new PM.Slice(PM.Fragment.from(blocks), slice.openStart, slice.openEnd);
  }

  const COMMANDS = {
    undo: PM.undo,
    redo: PM.redo,
    addRow: PM.addRowAfter,
    deleteRow: PM.deleteRow,
    deleteTable: PM.deleteTable,
  };
  const KEYS = {
    Enter: enter,
    "Shift-Enter": enter,
    "Mod-z": PM.undo,
    "Mod-y": PM.redo,
    "Shift-Mod-z": PM.redo,
    Tab: PM.goToNextCell(1),
    "Shift-Tab": PM.goToNextCell(-1),
  };
  ["body", "heading1", "heading2", "heading3", "heading4"].forEach((kind, n) => {
    KEYS["Alt-" + n] = setKind(kind);
  });

  /* `events`: changed(), moved(), and rewritten(text) for a text pasted over a paragraph's facts. */
  class ReportEditor {
    constructor(element, tree, events) {
      this.events = events;
      this.takesCitations = element.hasAttribute("data-citations");
      this.locks = new Set(element.hasAttribute("data-may-write") ? [] : ["role"]);
      const plugins = [
        PM.history(),
        PM.keymap(KEYS),
        PM.keymap(PM.baseKeymap),
        PM.tableEditing(),
        marked,
        focused,
        calculated,
        layout,
        folding,
      ];
      element.textContent = "";
      this.view = new PM.EditorView(
        { mount: element },
        {
          state: PM.EditorState.create({ doc: schema.nodeFromJSON(tree), plugins }),
          attributes: ({ doc }) => ({
            spellcheck: "false",
            class: hasWideTable(doc) ? "has-wide-table" : "",
          }),
          editable: () => this.locks.size === 0,
          transformPasted: withoutTakenOrigins,
          handleDOMEvents: {
            paste: (_, event) => this.paste(event),
            keydown: (_, event) => Boolean(event.target.closest("[data-code]")),
            drop: (view, event) => {
              if (!view.dragging) event.preventDefault();
            },
          },
          dispatchTransaction: (tr) => {
            this.view.updateState(this.state.apply(tr));
            if (tr.docChanged && !tr.getMeta("stored")) events.changed();
            if (tr.selectionSet || tr.docChanged) events.moved();
          },
        },
      );
    }

    get state() {
      return this.view.state;
    }
    get json() {
      return serialize(this.state.doc);
    }
    get isInTable() {
      return PM.isInTable(this.state);
    }
    get kind() {
      const { $from } = this.state.selection;
      return $from.depth ? $from.node(1).attrs.kind : "body";
    }

    /* Return the server's index of the paragraph at or before a position; by default the caret's. */
    indexAt(position = this.state.selection.from) {
      return blocksOf(this.state.doc).filter((block) => block.pos < position).length - 1;
    }
    /* Return how many sentences of its paragraph end before a position; by default the caret's. */
    sentenceAt(position = this.state.selection.from) {
      const { parent, parentOffset } = this.state.doc.resolve(position);
      const before = parent.textBetween(0, parentOffset, "", "*");
      return (before.match(/[。！？]+/g) || []).length;
    }
    lock(reason, isLocked) {
      this.locks[isLocked ? "add" : "delete"](reason);
      this.view.setProps({});
    }
    run(name) {
      this.apply(COMMANDS[name]);
    }
    setKind(kind) {
      this.apply(setKind(kind));
    }
    apply(command) {
      if (this.view.editable) {
        command(this.state, this.view.dispatch);
        this.view.focus();
      }
    }

    /* Take over the server's text, as one step of undo if `isDecision`. Only what differs is replaced. */
    load(tree, isDecision) {
      const doc = schema.nodeFromJSON(tree);
      if (!isDecision) {
        this.loadRecipes(doc);
        this.loadCells(doc);
      }
      const old = this.state.doc.content,
        start = old.findDiffStart(doc.content);
      if (start === null) return;
      const { a, b } = old.findDiffEnd(doc.content),
        overlap = Math.max(0, start - Math.min(a, b)),
        index = this.indexAt();
      const tr = this.state.tr.replace(start, a + overlap, doc.slice(start, b + overlap));
      if (!tr.doc.eq(doc)) tr.replaceWith(0, tr.doc.content.size, doc.content);
      const block = blocksOf(doc)[index];
      if (isDecision && block)
        tr.setSelection(
          TextSelection.near(tr.doc.resolve(block.pos + block.node.nodeSize - 1), -1),
        );
      this.view.dispatch((isDecision ? PM.closeHistory(tr) : tr).setMeta("stored", true));
      if (isDecision) this.view.dispatch(PM.closeHistory(this.state.tr));
    }

    /* Take in what others wrote. Blocks that are the same stay untouched, and with them the caret
       and the steps of undo, which never takes back another person's words. */
    takeIn(tree) {
      const { tr, doc } = this.state,
        latest = schema.nodeFromJSON(tree),
        fresh = latest.children;
      let from = 0,
        next = 0;
      const replaceUpTo = (to, until) => {
        if (from < to || next < until)
          tr.replaceWith(tr.mapping.map(from), tr.mapping.map(to), fresh.slice(next, until));
      };
      doc.forEach((node, pos) => {
        const isBlank = node.content.size === 0; /* just begun: the server does not store it */
        const isSame = (other, n) =>
          n >= next && other.attrs.kind === node.attrs.kind && wordsOf(other) === wordsOf(node);
        const match = isBlank ? next : fresh.findIndex(isSame);
        if (match < 0) return;
        replaceUpTo(pos, match);
        from = pos + node.nodeSize;
        next = isBlank ? match : match + 1;
      });
      replaceUpTo(doc.content.size, fresh.length);
      this.view.dispatch(tr.setMeta("stored", true).setMeta("addToHistory", false));
      this.loadRecipes(latest);
    }

    /* Recipes follow their sentences on the server; that is nothing to undo, and moves no caret. */
    loadRecipes(latest) {
      const { tr, doc } = this.state;
      blocksOf(doc).forEach(({ node, pos }, n) => {
        const { recipe } = (blocksOf(latest)[n]?.node || node).attrs;
        if (recipe || node.attrs.recipe) tr.setNodeAttribute(pos, "recipe", recipe);
      });
      this.view.dispatch(tr.setMeta("stored", true).setMeta("addToHistory", false));
    }

    /* Totals follow their cells on the server; that too is nothing to undo, and moves no caret. */
    loadCells(latest) {
      const { tr, doc } = this.state;
      const tables = latest.children.filter((node) => !node.isTextblock);
      const patch = (node, fresh, start) => {
        if (!fresh || node.eq(fresh)) return;
        const end = start + node.content.size;
        if (node.isTextblock)
          tr.replaceWith(tr.mapping.map(start), tr.mapping.map(end), fresh.content);
        else if (node.childCount === fresh.childCount)
          node.forEach((child, offset, n) => patch(child, fresh.child(n), start + offset + 1));
      };
      doc.forEach((node, pos) => {
        if (!node.isTextblock) patch(node, tables.shift(), pos + 1);
      });
      this.view.dispatch(tr.setMeta("stored", true).setMeta("addToHistory", false));
    }

    /* Decorate each mark's `spans` of the server's text; one without any marks its `paragraph`. */
    show(marks) {
      const { doc, tr } = this.state,
        positions = characterPositions(doc),
        blocks = blocksOf(doc);
      const decorations = marks.flatMap(({ key, kind, spans, paragraph, offer }) => {
        const attributes = { class: "is-" + kind, ...(offer && { "data-offer": offer }) },
          block = blocks[paragraph];
        const inline = spans
          .filter(([, end]) => positions[end - 1])
          .map(([start, end]) =>
            Decoration.inline(positions[start][0], positions[end - 1][1], attributes, { key }),
          );
        if (inline.length || !block) return inline;
        const end = block.pos + block.node.nodeSize;
        return [Decoration.node(block.pos, end, { class: "is-undecided" }, { key, isBlock: true })];
      });
      this.view.dispatch(tr.setMeta("marks", DecorationSet.create(doc, decorations)));
    }

    /* Show in each empty cell, given as [paragraph, column, result], what its formula comes to. */
    showResults(cells) {
      const { doc, tr } = this.state,
        blocks = blocksOf(doc);
      const decorations = cells.flatMap(([paragraph, column, result]) => {
        const { cell, offset } = blocks[paragraph]?.places[column] || {};
        if (!cell) return [];
        const from = blocks[paragraph].pos + 1 + offset,
          attributes = { "data-result": result, title: "表里的公式算出的数" };
        return [Decoration.node(from, from + cell.nodeSize, attributes)];
      });
      this.view.dispatch(tr.setMeta("results", DecorationSet.create(doc, decorations)));
    }

    decorationsOf(key) {
      const own = marked.getState(this.state).find(0, undefined, (spec) => key && spec.key === key);
      return own.sort((one, other) => one.from - other.from);
    }

    /* Return the key of the shortest mark at a position. For a chip, `isExact` takes only its own. */
    markAt(position, { isExact }) {
      const length = ({ from, to }) => to - from;
      return marked
        .getState(this.state)
        .find(position, position, (spec) => spec.key)
        .filter(({ to, spec }) => !isExact || (position < to && /^(value|error)/.test(spec.key)))
        .sort((one, other) => length(one) - length(other))[0]?.spec.key;
    }

    focusMark(key) {
      const outlined = this.decorationsOf(key).map(({ from, to, spec }) =>
        Decoration[spec.isBlock ? "node" : "inline"](from, to, { class: "in-focus" }),
      );
      this.view.dispatch(
        this.state.tr.setMeta("focus", DecorationSet.create(this.state.doc, outlined)),
      );
    }

    /* Return the {top, bottom, left} of a mark on the screen, or null if its words are gone. */
    boxOf(mark) {
      const own = this.decorationsOf(mark.key);
      if (!own.length) return null;
      unfold(this.view, own[own.length - 1].to);
      if (own[0].spec.isBlock) return this.view.nodeDOM(own[0].from).getBoundingClientRect();
      const first = this.view.coordsAtPos(own[0].from, 1),
        last = this.view.coordsAtPos(own[own.length - 1].to, -1);
      return { top: first.top, bottom: last.bottom, left: Math.min(first.left, last.left) };
    }

    /* Scroll to the paragraph or row with the server's index. */
    scrollTo(index) {
      const block = blocksOf(this.state.doc)[index];
      if (!block) return;
      unfold(this.view, block.pos + 1);
      this.view.nodeDOM(block.pos).scrollIntoView({ block: "center" });
    }

    /* Return how many chips stand before this one, drawn or not. */
    chipIndex(element) {
      let count = 0;
      this.state.doc.nodesBetween(0, this.view.posAtDOM(element, 0), (node) => {
        count += Number(node.type === schema.nodes.chip);
      });
      return count;
    }

    /* Return whether the text could take the caret. */
    putCaretAfter(mark) {
      const last = this.decorationsOf(mark?.key).pop(),
        { doc, tr } = this.state;
      if (!last || !this.view.editable) return false;
      this.view.dispatch(tr.setSelection(TextSelection.near(doc.resolve(last.to), -1)));
      this.view.focus();
      return true;
    }

    /* Insert inline nodes at the caret; before anybody has placed it, after the last words. */
    insert(content) {
      this.apply(({ tr, selection, doc }, dispatch) => {
        const last = blocksOf(doc)
          .filter((block, n) => !n || block.kind === "body")
          .pop();
        if (selection.to <= 1 && last)
          tr.setSelection(TextSelection.near(doc.resolve(last.pos + last.node.nodeSize - 1), -1));
        dispatch(
          tr
            .replaceSelection(new PM.Slice(PM.Fragment.fromJSON(schema, content), 0, 0))
            .scrollIntoView(),
        );
      });
    }

    paste(event) {
      const isOwn = /data-pm-slice/.test(event.clipboardData.getData("text/html"));
      if (isOwn || !this.view.editable) return false;
      event.preventDefault();
      const blocks = window.daibiao.pastedBlocks(event.clipboardData),
        lines = blocks.flatMap(linesOf),
        { tr } = this.state;
      if (!lines.length || this.pasteAsRewrite(lines)) return true;
      if (this.isInTable) tr.insertText(lines.join(" ").replaceAll("\t", " "));
      else {
        const content = PM.Fragment.from(blocks),
          isOpen = (node) =>
            Number(node.attrs.kind === "body" || (node.isTextblock && lines.length === 1));
        tr.replaceSelection(
          new PM.Slice(content, isOpen(content.firstChild), isOpen(content.lastChild)),
        );
      }
      this.view.dispatch(PM.closeHistory(tr).scrollIntoView());
      return true;
    }

    /* Pasting over facts would cut their links, and a model's marks are no text: the server reads both. */
    pasteAsRewrite(lines) {
      const { $from, $to } = this.state.selection,
        { parent } = $from,
        text = lines.join("\n");
      const isWithin = $from.sameParent($to),
        end = isWithin ? $to.parentOffset : parent.content.size;
      const isOneParagraph = $from.depth === 1 && (isWithin || $to.pos === $from.after() + 1);
      let hasFacts = false;
      parent.nodesBetween($from.parentOffset, end, (node) => {
        hasFacts = hasFacts || node.type === schema.nodes.chip;
      });
      const hasMarks = this.takesCitations && SOURCE_MARK.test(text);
      if (hasMarks && !(isOneParagraph && lines.length === 1)) {
        this.events.rewritten(text, false);
        return true;
      }
      const isRewrite = hasFacts && text.length >= MIN_REWRITE_LENGTH && !text.includes("\t");
      if (!isOneParagraph || !(isRewrite || hasMarks)) return false;
      this.events.rewritten(
        parent.textBetween(0, $from.parentOffset) +
          text +
          parent.textBetween(end, parent.content.size),
      );
      return true;
    }
  }

  window.daibiao.ReportEditor = ReportEditor;
})();

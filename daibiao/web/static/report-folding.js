/* 代表之家 report-folding.js: a long table's rows are drawn as the reader scrolls to them.
   The document always holds all of them, so saving and undo know nothing of this. */
(function () {
  "use strict";
  const { Plugin, Decoration, DecorationSet } = window.ProseMirror;
  const FIRST_ROWS = 150;

  function foldedRows(doc, limit) {
    const decorations = [];
    doc.forEach((table, pos) => {
      if (table.isTextblock || table.childCount <= limit) return;
      table.forEach((row, offset, index) => {
        const from = pos + 1 + offset,
          to = from + row.nodeSize;
        if (index === limit - 1)
          decorations.push(Decoration.node(from, to, { class: "last-drawn" }));
        if (index >= limit)
          decorations.push(Decoration.node(from, to, { hidden: "" }, { isFolded: true }));
      });
    });
    return { limit, decorations: DecorationSet.create(doc, decorations) };
  }

  const isFolded = (decorations) => decorations.some(({ spec }) => spec.isFolded);
  const drawUpTo = (view, limit) => view.dispatch(view.state.tr.setMeta("rows", limit));

  /* Return the limit that draws the row at a position, and some below it. */
  function limitFor(doc, position, limit) {
    const $at = doc.resolve(position),
      index = $at.depth && !$at.node(1).isTextblock ? $at.index(1) : 0;
    return index < limit ? limit : index + FIRST_ROWS;
  }

  const folding = new Plugin({
    state: {
      init: (_, { doc }) => foldedRows(doc, FIRST_ROWS),
      apply(tr, old) {
        const limit = limitFor(tr.doc, tr.selection.from, tr.getMeta("rows") || old.limit);
        return tr.docChanged || limit !== old.limit ? foldedRows(tr.doc, limit) : old;
      },
    },
    props: {
      decorations: (state) => folding.getState(state).decorations,
      nodeViews: {
        table_row: (node, view, getPos, decorations) =>
          isFolded(decorations)
            ? { dom: document.createElement("tr"), update: (_, now) => isFolded(now) }
            : null,
      },
    },
    view(view) {
      const drawMore = ({ isIntersecting }) =>
        isIntersecting && drawUpTo(view, 2 * folding.getState(view.state).limit);
      const observer = new IntersectionObserver((entries) => entries.some(drawMore));
      function update() {
        observer.disconnect();
        view.dom.querySelectorAll(".last-drawn").forEach((row) => observer.observe(row));
      }
      window.addEventListener("beforeprint", () => drawUpTo(view, Infinity));
      update();
      return { update };
    },
  });

  /* Draw the row at a position, so that it can be measured and scrolled to. */
  function unfold(view, position) {
    const { limit } = folding.getState(view.state),
      needed = limitFor(view.state.doc, position, limit);
    if (needed > limit) drawUpTo(view, needed);
  }

  window.daibiao.reportFolding = { folding, unfold };
})();

// Fits text and tables into the window, whatever its width and the length of the names. Shows the links to other folders.
(function () {
  "use strict";
  const LONGEST_WORD = 20;
  const LONGEST_CELL = 24;
  const LONGEST_UNBROKEN = 14; // Keeps a number with its unit, and a verdict on one line.
  const LONG_NAME = new RegExp(`\\S{${LONGEST_WORD + 1},}`, "g");
  // After a separator that is not inside a number, before a bracket, and before the capital that begins a word.
  const BETWEEN_WORDS = /(?<=[_\/=:;@$]|\D[.,-])|(?<=\d[.,-])(?=\D)|(?=[{(])|(?<=[\p{Ll}\d])(?=\p{Lu}\p{Ll})/u;
  const PIECE = new RegExp(`.{1,${LONGEST_WORD}}`, "gu");

  // Splits a text where its long names may wrap: between their words, and inside a word only if it is too long for a line.
  function pieces(text) {
    const all = [];
    let from = 0;
    for (const name of text.matchAll(LONG_NAME)) {
      let at = name.index;
      for (const piece of name[0].split(BETWEEN_WORDS).flatMap(word => word.match(PIECE)).slice(0, -1)) {
        at += piece.length;
        all.push(text.slice(from, at));
        from = at;
      }
    }
    return [...all, text.slice(from)];
  }

  // A wbr element leaves the text as it is for copying and searching.
  function letWrap(root) {
    const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    const texts = root.nodeType === Node.TEXT_NODE ? [root] : [];
    while (walker.nextNode()) {
      texts.push(walker.currentNode);
    }
    for (const text of texts.filter(each => each.isConnected && !each.parentElement.closest("script, style, svg, button"))) {
      const parts = pieces(text.data);
      if (parts.length > 1) {
        text.replaceWith(...parts.flatMap(part => [document.createElement("wbr"), part]).slice(1));
      }
    }
  }

  // Marks the cells that may wrap, and gives each cell the heading of its column for the time when its row is a card.
  function prepare(table) {
    const headings = [...table.tHead.rows[0].cells].map(cell => cell.querySelector("svg") ? "" : pieces(cell.textContent).join("\u200b"));
    for (const row of table.tBodies[0].rows) {
      for (const cell of row.cells) {
        cell.classList.toggle("long", !cell.querySelector("svg") && cell.textContent.length > LONGEST_CELL);
        cell.classList.toggle("spaced", cell.textContent.length > LONGEST_UNBROKEN && cell.textContent.includes(" "));
        cell.dataset.label = cell.colSpan > 1 ? "" : headings[cell.cellIndex];
      }
    }
  }

  function isTooWide(table) {
    const style = getComputedStyle(table.parentElement);
    return table.offsetWidth > table.parentElement.clientWidth - parseFloat(style.paddingLeft) - parseFloat(style.paddingRight) + 1;
  }

  // A table takes these steps until it fits: less space between its columns, short texts that wrap, and a card for each row.
  const STEPS = ["tight", "wrapped", "cards"];

  function fit(tables) {
    tables.forEach(table => table.classList.remove(...STEPS));
    for (const look of STEPS) {
      tables.filter(isTooWide).forEach(table => table.classList.add(look));
    }
  }

  // Hides each label of a drawing that would touch an earlier one.
  function thinOut(drawings) {
    const touches = (one, other) => one.left < other.right + 3 && other.left < one.right + 3 && one.top < other.bottom - 3 && other.top < one.bottom - 3;
    const labels = drawings.map(drawing => [...drawing.querySelectorAll("text")].map(text => ({ text, box: text.getBoundingClientRect() })));
    for (const ofDrawing of labels) {
      const kept = [];
      for (const { text, box } of ofDrawing) {
        const isFree = !kept.some(other => touches(box, other));
        text.style.visibility = isFree ? "" : "hidden";
        if (isFree) {
          kept.push(box);
        }
      }
    }
  }

  const fileOf = href => unescape(Object.assign(document.createElement("a"), { href }).pathname);

  // A link that leaves the page's folder appears only while it leads to the file that was found when the page was written.
  for (const link of document.querySelectorAll("a[data-way]")) {
    if (fileOf(link.dataset.way) === fileOf(link.dataset.found)) {
      link.href = link.dataset.way;
      link.parentElement.hidden = false;
    }
  }

  const tables = [...document.querySelectorAll("table:has(> thead)")];

  function layOut() {
    fit(tables);
    thinOut([...document.querySelectorAll("svg.plot")]);
  }

  tables.forEach(prepare);
  letWrap(document.body);
  new MutationObserver(changes => changes.forEach(change => change.addedNodes.forEach(letWrap)))
    .observe(document.body, { childList: true, subtree: true });
  layOut();
  addEventListener("resize", layOut);
  addEventListener("toggle", layOut, true);
})();

// Tooltips, by pointer, tap and arrow keys. A drawing only says where its points are: their values are quoted from the
// data table. Bars and events bring their own text.
{
  const REACH = 24;
  const MARGIN = 8;
  const MAX_TOGETHER = 3;
  const overlay = (className) =>
    document.body.appendChild(Object.assign(document.createElement("div"), { className, hidden: true }));
  const spot = overlay("spot");
  const hover = overlay("hover");
  hover.setAttribute("role", "status");

  const shown = (parent, selector) =>
    [...parent.querySelectorAll(selector)].filter((each) => getComputedStyle(each).display !== "none");
  const pointsOf = (path) =>
    path.getAttribute("d").slice(1).split(/[LM]/).map((each) => each.split(/[ h]/).map(Number));
  const boxOf = (matrix, left, top, right, bottom) => {
    const from = new DOMPoint(left, top).matrixTransform(matrix);
    const to = new DOMPoint(right, bottom).matrixTransform(matrix);
    return new DOMRect(from.x, from.y, to.x - from.x, to.y - from.y);
  };
  const tables = new WeakMap();
  const quote = (table, row, wanted) => {
    if (!tables.has(table)) tables.set(table, cellsOf(table));
    const cells = tables.get(table);
    return cells[0].map((heading, column) => [heading, cells[row + 1][column]])
      .filter(([heading, text], column) => text && text !== "–" && (!column || !wanted || wanted.includes(heading)))
      .map((pair) => pair.join(": ")).join("\n");
  };

  // A target is a box in the window, with a text. Lines that are columns of the table share one target for each row.
  const targetsOfPlot = (plot) => {
    const table = plot.closest("figure").querySelector("table");
    const [bottom, top] = plot.dataset.y.split(" ").map(Number);
    const targets = new Map();
    for (const path of table ? shown(plot, "[data-rows]") : []) {
      const matrix = path.getScreenCTM();
      const rows = path.dataset.rows.split(" ").map(Number);
      const column = path.dataset.column;
      for (const [index, [x, y]] of pointsOf(path).entries()) {
        const row = rows[index] ?? rows[0] + index;
        if (!targets.has(row)) {
          const columns = column === undefined ? undefined : [plot.dataset.context];
          const box = columns ? boxOf(matrix, x, top, x, bottom) : boxOf(matrix, x, y, x, y);
          targets.set(row, { box, columns, text: () => quote(table, row, columns) });
        }
        targets.get(row).columns?.push(column);
      }
    }
    return [...targets.values()].sort((a, b) => a.box.left - b.box.left);
  };
  const targetsOfLane = (path) => {
    const matrix = path.getScreenCTM();
    const tips = path.dataset.tips.split("|");
    return pointsOf(path).map(([x, y, width], index) =>
      ({ box: boxOf(matrix, x, y - 5, x + width, y + 5), text: () => path.dataset.name + " " + tips[index] }));
  };
  const targetOf = (element) => ({ box: element.getBoundingClientRect(), text: () => element.dataset.tip });
  const targetsOf = (svg) => [...shown(svg, ".plot").flatMap(targetsOfPlot), ...shown(svg, "[data-tip]").map(targetOf),
    ...shown(svg, ".event").flatMap(targetsOfLane)];

  const hide = () => {
    hover.hidden = true;
    spot.hidden = true;
  };
  // The tooltip goes to the other side of the pointer where it would leave the window.
  const beside = (pointer, size, room) => {
    const start = pointer + 14 + size + MARGIN > room ? pointer - 14 - size : pointer + 14;
    return Math.max(MARGIN, Math.min(start, room - size - MARGIN)) + "px";
  };
  const show = (targets, x, y) => {
    const texts = targets.slice(0, MAX_TOGETHER).map((target) => target.text());
    const more = targets.length > MAX_TOGETHER ? [`and ${targets.length - MAX_TOGETHER} more`] : [];
    const { left, top, width, height } = targets[0].box;
    hover.textContent = [...texts, ...more].join("\n\n");
    hover.hidden = false;
    spot.hidden = false;
    hover.style.left = beside(x, hover.offsetWidth, document.documentElement.clientWidth);
    hover.style.top = beside(y, hover.offsetHeight, document.documentElement.clientHeight);
    spot.style.cssText = `left: ${left}px; top: ${top}px; width: ${width}px; height: ${height}px`;
  };
  // The nearest target, with those that it hides: points on the same spot, and events at the same time.
  const showNearest = (svg, x, y) => {
    const distance = ({ box }) =>
      Math.hypot(Math.max(box.left - x, 0, x - box.right), Math.max(box.top - y, 0, y - box.bottom));
    const near = targetsOf(svg).filter((target) => distance(target) <= REACH).sort((a, b) => distance(a) - distance(b));
    if (!near.length) return hide();
    const isUnder = (target) => !target.columns && !near[0].columns && distance(target) - distance(near[0]) < 0.01;
    show([near[0], ...near.slice(1).filter(isUnder)], x, y);
  };

  // The browser's own tooltips serve a page without a script, but neither a finger nor a keyboard.
  for (const title of document.querySelectorAll("figure svg title")) {
    title.parentNode.dataset.tip = title.textContent;
    title.remove();
  }
  for (const cell of document.querySelectorAll("td[title]:not([title=''])")) {
    cell.dataset.tip = cell.title;
    cell.removeAttribute("title");
  }
  for (const type of ["pointermove", "pointerdown"]) {
    addEventListener(type, ({ target, clientX, clientY }) => {
      const svg = target.closest?.("figure svg");
      const cell = target.closest?.("td[data-tip]");
      if (svg) showNearest(svg, clientX, clientY);
      else if (cell) show([targetOf(cell)], clientX, clientY);
      else hide();
    });
  }
  // A finger leaves as soon as it has tapped.
  document.documentElement.addEventListener("pointerleave", ({ pointerType }) => pointerType === "touch" || hide());
  addEventListener("scroll", hide, true);
  addEventListener("change", hide);

  // A chart can be higher than the window. Scrolling hides the tooltip, so it waits for the next frame.
  const showInWindow = (svg, index) => {
    const target = targetsOf(svg)[index];
    const { top, bottom, right } = target.box;
    const isInWindow = top >= (bar?.offsetHeight ?? 0) && bottom <= innerHeight;
    if (isInWindow) return show([target], right, top);
    scrollBy(0, (top + bottom - innerHeight) / 2);
    requestAnimationFrame(() => {
      const moved = targetsOf(svg)[index];
      show([moved], moved.box.right, moved.box.top);
    });
  };
  for (const svg of document.querySelectorAll("figure svg:has([data-rows], [data-tip])")) {
    let index = -1;
    svg.tabIndex = 0;
    svg.addEventListener("blur", () => svg.matches(":hover") || hide());
    svg.addEventListener("keydown", (event) => {
      const targets = targetsOf(svg);
      const next = { ArrowRight: index + 1, ArrowLeft: index - 1, Home: 0, End: targets.length - 1 }[event.key];
      if (next === undefined || !targets.length || event.altKey || event.metaKey) return hide();
      event.preventDefault();
      index = Math.max(0, Math.min(next, targets.length - 1));
      showInWindow(svg, index);
    });
  }
}

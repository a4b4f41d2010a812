// What tests ask of a page.
const charts = () => [...document.querySelectorAll("figure .wide svg")];
const visible = (element) => element.getClientRects().length > 0;

// Labels that leave their drawing.
const cutLabels = () => [...document.querySelectorAll("figure svg text")].filter(visible).filter((text) => {
  const own = text.getBoundingClientRect();
  const all = text.ownerSVGElement.getBoundingClientRect();
  return own.left < all.left - 1 || own.right > all.right + 1 || own.top < all.top - 3 || own.bottom > all.bottom + 3;
}).map((text) => text.textContent);

// Labels that touch each other: those of axes and legends, unless a selector names others.
const overlappingLabels = (selector = ".tick, .keyname") => [...document.querySelectorAll("figure svg")].filter(visible).flatMap((svg) => {
  const ticks = [...svg.querySelectorAll(selector)].map((text) => ({ text: text.textContent, box: text.getBoundingClientRect() }));
  return ticks.flatMap((a, index) => ticks.slice(index + 1).filter((b) =>
    a.box.left < b.box.right - 1 && b.box.left < a.box.right - 1 && a.box.top < b.box.bottom - 4 && b.box.top < a.box.bottom - 4)
    .map((b) => a.text + " / " + b.text));
});

// Labels that end in an ellipsis, or whose letters are too narrow to read with ease.
const shortenedLabels = () => [...document.querySelectorAll("figure svg text")]
  .filter((text) => text.textContent.includes("…") || text.transform.baseVal.consolidate()?.matrix.a < 0.75)
  .map((text) => text.textContent);

const number = (text) => {
  const plain = text.replace(/(?<=\d),(?=\d{3})/g, "");
  return plain.endsWith("k") ? 1000 * parseFloat(plain) : plain.endsWith("M") ? 1e6 * parseFloat(plain) : Number(plain);
};
const valueOf = (scale, pixel) => {
  const [from, to, low, high, log] = scale.split(" ");
  const share = (pixel - from) / (to - from);
  return log ? low * (high / low) ** share : Number(low) + share * (high - low);
};
// A drawn value is right to a hundredth of a pixel, a written one to half of its last digit.
const near = (drawn, text) => {
  const digit = 10 ** -(text.split(".")[1] ?? "").length;
  return Math.abs(drawn - number(text)) <= 0.51 * digit + 0.002 * Math.abs(drawn);
};

// Labels of vertical axes that do not say the value at their height.
const wrongTicks = () => charts().flatMap((svg) => [...svg.querySelectorAll(".plot")].flatMap((plot) => {
  const [from, to] = plot.dataset.y.split(" ").map(Number);
  const ticks = [...plot.parentNode.querySelectorAll(":scope > .tick[text-anchor=end]")]
    .map((tick) => [tick.textContent, tick.getAttribute("y") - 4]).filter(([, y]) => y <= from + 1 && y >= to - 1);
  const range = Math.abs(valueOf(plot.dataset.y, from) - valueOf(plot.dataset.y, to));
  const wrong = ticks.filter(([text, y]) => Math.abs(number(text) - valueOf(plot.dataset.y, y)) > 0.01 * range);
  return ticks.length < 2 ? ["too few ticks"] : wrong.map(([text]) => text);
}));

const rowsOf = (element) => [...element.closest("figure").querySelector("table").rows]
  .map((row) => [...row.cells].map((cell) => cell.textContent.trim()));

// Each point of each line, with its height read off the axis, and the cells that the table has for it.
const pointsIn = (svg) => pointsOfLines([...svg.querySelectorAll(".plot [data-rows]")], rowsOf(svg));
const pointsOfLines = (paths, [headings, ...rows]) => paths.flatMap((path) => {
  const numbers = path.dataset.rows.split(" ").map(Number);
  const places = path.getAttribute("d").slice(1).split("L").map((point) => point.split(" ").map(Number));
  return places.map(([x, y], index) => ({
    path, x, y,
    drawn: valueOf(path.closest(".plot").dataset.y, y),
    row: rows[numbers[index] ?? numbers[0] + index],
    cells: rows[numbers[index] ?? numbers[0] + index].map((text, column) => [headings[column], text])
      .filter(([heading], column) => !column || (path.dataset.column ?? heading) === heading)
      .filter(([, text]) => text && text !== "–"),
  }));
});
const differences = () => charts().flatMap(pointsIn)
  .filter(({ drawn, cells }) => !cells.slice(1).some(([, text]) => near(drawn, text)))
  .map(({ drawn, cells }) => drawn + " is not in " + cells.join(" "));
// The seconds that the charts of single designs plot, as "leveled: latency 21".
const plottedSeconds = () => [...new Set([...document.querySelectorAll("#time .pair .wide svg")].flatMap((svg) => {
  const design = svg.getAttribute("aria-label").split(" over time of ")[1];
  return pointsIn(svg).map(({ row: [second, phase] }) => `${design}: ${phase} ${second}`);
}))];
const comparedPoints = () => charts().flatMap(pointsIn).length;

// Unfolds everything but the data tables, and returns the first drawing on the screen within `selector`.
const seen = (selector) => {
  document.querySelectorAll("details:not(.data)").forEach((each) => each.open = true);
  const svg = [...document.querySelectorAll(selector + " svg")].find(visible);
  svg.scrollIntoView({ block: "center" });
  return svg;
};
const tooltip = () => document.querySelector(".hover:not([hidden])")?.textContent ?? "";
const placeOf = ({ path, x, y }) => new DOMPoint(x, y).matrixTransform(path.getScreenCTM());
const linesOf = ({ cells }) => cells.map((cell) => cell.join(": "));
const isInWindow = ({ left, top, right, bottom }) =>
  left >= 0 && top >= 0 && right <= document.documentElement.clientWidth && bottom <= innerHeight;

// Points at each point. Its tooltip must have its cells, nothing that the table lacks, and stay in the window.
const wrongTooltips = (svg) => {
  const [headings, ...rows] = rowsOf(svg);
  const recorded = new Set(rows.flatMap((row) => row.map((text, column) => headings[column] + ": " + text)));
  const points = pointsIn(svg);
  return points.length < 4 ? ["too few points"] : points.flatMap((point) => {
    const { x, y } = placeOf(point);
    svg.dispatchEvent(new PointerEvent("pointermove", { clientX: x, clientY: y, bubbles: true }));
    const lines = tooltip().split(/\n+/);
    const isOfOneRow = !point.path.dataset.column
      || new Set(lines.map((line) => line.split(": ")[0])).size === lines.length;
    const isRight = linesOf(point).every((line) => lines.includes(line)) && lines.every((line) => recorded.has(line));
    return isRight && isOfOneRow && isInWindow(document.querySelector(".hover").getBoundingClientRect())
      ? [] : [linesOf(point).join(", ") + " has the tooltip " + lines.join(", ")];
  });
};

const pointAtEvent = (svg) => {
  const path = svg.querySelector(".event");
  const { x, y } = path.getPointAtLength(0.5).matrixTransform(path.getScreenCTM());
  svg.dispatchEvent(new PointerEvent("pointermove", { clientX: x, clientY: y, bubbles: true }));
  return tooltip();
};

// Names of phases that the band of a later phase covers.
const coveredPhases = () => [...document.querySelectorAll("text.phase:has(+ .band)")].filter(visible)
  .filter((name) => name.getBoundingClientRect().right > name.nextElementSibling.getBoundingClientRect().left)
  .map((name) => name.textContent);

// Drawings whose smallest text has under 9 pixels, or that are wider than their figure.
const unreadable = () => [...document.querySelectorAll("figure svg")].filter(visible).filter((svg) =>
  11 * svg.getScreenCTM().d < 9
  || svg.getBoundingClientRect().right > svg.closest("figure").getBoundingClientRect().right)
  .map((svg) => svg.ariaLabel);

// First columns that stay in place and leave under a quarter of the width for the values that scroll. A folded table
// has a box too, as narrow as its summary.
const coveredValues = () => [...document.querySelectorAll("#pairs .scroll")].filter((box) => box.checkVisibility())
  .filter((box) => box.scrollWidth > box.clientWidth)
  .filter((box) => box.querySelector("tbody th")?.offsetWidth > 0.75 * box.clientWidth)
  .map((box) => box.querySelector("tbody th").textContent);

// Words of the answer's column headings that begin on one line and end on another.
const brokenWords = () => [...document.querySelectorAll("#answer .bars thead th")]
  .flatMap((heading) => [...heading.childNodes].filter((node) => node.nodeType === Node.TEXT_NODE))
  .flatMap((text) => [...text.data.matchAll(/\p{L}+/gu)].filter((word) => {
    const range = new Range();
    range.setStart(text, word.index);
    range.setEnd(text, word.index + word[0].length);
    return range.getClientRects().length > 1;
  }))
  .map((word) => word[0]);

// Contrast after the rules of WCAG.
const luminance = (colour) => {
  const [r, g, b] = colour.match(/[\d.]+/g).map((part) => part / 255).map((part) => (part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4));
  return 0.2126 * r + 0.7152 * g + 0.0722 * b;
};
const brightness = () => luminance(getComputedStyle(document.body).backgroundColor);
const faintText = () => [...document.querySelectorAll("p, th, td, h1, h2, label, summary, button, svg text")].filter(visible).filter((text) => {
  const style = getComputedStyle(text);
  const own = luminance(text.ownerSVGElement ? style.fill : style.color);
  const back = brightness();
  return (Math.max(own, back) + 0.05) / (Math.min(own, back) + 0.05) < 4.5;
}).map((text) => text.textContent.slice(0, 40));

// Presses a button and reports what it would save.
const saved = (button, done) => {
  HTMLAnchorElement.prototype.click = function () { done(this.download + " " + this.href); };
  button.click();
};
const buttonOf = (element, text) =>
  [...element.closest("figure, section").querySelectorAll("button")].find((each) => each.textContent.includes(text));
const savedNames = (selector) => {
  const names = [];
  HTMLAnchorElement.prototype.click = function () { names.push(this.download); };
  document.querySelectorAll(selector).forEach((data) => data.previousElementSibling.lastChild.click());
  return names;
};

// Lines of a saved chart that are stretched, or that are not where the page has them.
const misplacedLines = (svg, file) => {
  const copy = new DOMParser().parseFromString(file, "image/svg+xml").documentElement;
  const lines = (drawing) => [...drawing.querySelectorAll("path.line")].map((line) => {
    const matrix = drawing.getScreenCTM().inverse().multiply(line.getScreenCTM());
    const end = line.getPointAtLength(line.getTotalLength()).matrixTransform(matrix);
    return { name: line.getAttribute("class"), stretch: matrix.a, end };
  });
  const shown = lines(svg);
  const saved = lines(document.body.appendChild(copy));
  copy.remove();
  return shown.filter(({ end }, index) => Math.abs(saved[index].stretch - 1) > 0.001
    || Math.hypot(saved[index].end.x - end.x, saved[index].end.y - end.y) > 0.2).map(({ name }) => name);
};

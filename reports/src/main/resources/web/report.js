// Shows one panel of each choice at a time; without a script every panel shows.
for (const select of document.querySelectorAll("select[data-panels]")) {
  const panel = (index) => document.getElementById(select.dataset.panels + "-" + index);
  const show = () => {
    for (const option of select.options) {
      panel(option.value).hidden = option.value !== select.value;
    }
  };
  select.closest(".choice").hidden = false;
  select.addEventListener("change", show);
  show();
}

// A narrow drawing borrows the lines of the wide one. It gets copies, because toggles and tooltips miss borrowed lines.
for (const use of document.querySelectorAll("figure use")) {
  const copy = document.getElementById(use.getAttribute("href").slice(1)).cloneNode(true);
  copy.removeAttribute("id");
  copy.setAttribute("transform", use.getAttribute("transform"));
  use.replaceWith(copy);
}

// Designs that are not chosen leave the charts. Their names stay, struck through. A report has one choice for all its
// charts. On other pages, whose charts come from several runs, each chart has its own.
const designs = document.querySelector(".designs");
const boxesByFigure = new Map();
const hiddenDesigns = (figure) =>
  (boxesByFigure.get(figure) ?? []).filter((box) => !box.checked && figure.querySelector("svg ." + box.value));
{
  const designOf = (element) => [...element.classList].find((name) => /^d\d+$/.test(name));
  const ownBoxes = (figure) => [...Map.groupBy(figure.querySelectorAll(".keyname"), designOf)]
    .filter(([value]) => value)
    .map(([value, [key]]) => ({ checked: true, value, name: key.textContent }));
  for (const figure of document.querySelectorAll("figure")) {
    boxesByFigure.set(figure, designs ? [...designs.querySelectorAll("input")] : ownBoxes(figure));
  }
  const values = new Set([...boxesByFigure.values()].flat().map((box) => box.value));
  document.head.appendChild(document.createElement("style")).textContent = [...values].map((value) => `
    figure.${value}[data-hidden~=${value}], [data-hidden~=${value}] svg .${value}:not(.keyname, .name) { display: none }
    [data-hidden~=${value}] svg text.${value} { text-decoration: line-through }`).join("");
  const apply = () => boxesByFigure.forEach((boxes, figure) => {
    figure.dataset.hidden = boxes.filter((box) => !box.checked).map((box) => box.value).join(" ");
  });
  designs?.removeAttribute("hidden");
  designs?.addEventListener("change", apply);
  // After a reload, the browser restores the boxes without an event.
  addEventListener("pageshow", apply);
  // A click on a name in a legend does the same.
  boxesByFigure.forEach((boxes, figure) => {
    for (const box of boxes) {
      for (const name of figure.querySelectorAll(".keyname." + box.value)) {
        name.classList.add("toggle");
        name.addEventListener("click", () => {
          box.checked = !box.checked;
          apply();
        });
      }
    }
  });
}

// A link to a folded section opens it, below the bar of sections.
const unfold = (hash) =>
  document.getElementById(hash.slice(1))?.querySelector("details.section")?.setAttribute("open", "");
const bar = document.querySelector("nav[aria-label=Sections]");
if (bar) {
  bar.addEventListener("click", ({ target }) => unfold(target.hash ?? ""));
  new ResizeObserver(() => document.body.style.setProperty("--bar", bar.offsetHeight + "px")).observe(bar);
}
addEventListener("hashchange", () => unfold(location.hash));
unfold(location.hash);

// The texts of a data table, the headings first. Tooltips and CSV files both come from them.
const cellsOf = (table) => [...table.rows].map((row) => [...row.cells].map((cell) =>
  [...cell.childNodes].map((part) => part.textContent).join(" ")));

// Paper has no boxes to open. Sections that the reader left folded stay so.
addEventListener("beforeprint", () => {
  for (const details of document.querySelectorAll("section:not(#environment) details.list, details.warnings")) details.open = true;
});

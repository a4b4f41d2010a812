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

// Designs that are not chosen leave the charts.
const designs = document.querySelector(".designs");
if (designs) {
  const style = document.head.appendChild(document.createElement("style"));
  designs.hidden = false;
  designs.addEventListener("change", () => {
    const off = [...designs.querySelectorAll("input:not(:checked)")].map((box) => "." + box.value);
    style.textContent = off.map((name) =>
      `figure${name}, path${name}, circle${name}, line${name} { display: none } rect${name}, text${name} { opacity: .15 }`).join("\n");
  });
  // A click on a name in a legend does the same.
  addEventListener("click", ({ target }) => {
    const boxes = [...designs.querySelectorAll("input")];
    if (target.matches("text")) boxes.find((box) => target.classList.contains(box.value))?.click();
  });
}

// A link to a folded section opens it.
const unfold = (hash) => document.getElementById(hash.slice(1))?.querySelector("details.section")?.setAttribute("open", "");
document.querySelector("nav")?.addEventListener("click", ({ target }) => unfold(target.hash ?? ""));
unfold(location.hash);

// Saves drawings: each chart as SVG, the first screen as a picture.
const save = (address, name) => {
  const link = document.createElement("a");
  link.href = address;
  link.download = name;
  link.click();
};
const address = (svg) => "data:image/svg+xml;charset=utf-8," + encodeURIComponent(new XMLSerializer().serializeToString(svg));
const button = (text, action) => {
  const made = document.createElement("button");
  made.type = "button";
  made.className = "save";
  made.textContent = text;
  made.addEventListener("click", action);
  return made;
};
const screen = document.getElementById("screen")?.content.querySelector("svg");
if (screen) {
  document.querySelector("#answer .conditions").before(button("Save this screen as a picture", () => {
    const image = new Image();
    image.onload = () => {
      const canvas = document.createElement("canvas");
      canvas.width = 2 * screen.width.baseVal.value;
      canvas.height = 2 * screen.height.baseVal.value;
      canvas.getContext("2d").drawImage(image, 0, 0, canvas.width, canvas.height);
      save(canvas.toDataURL("image/png"), "rumbench.png");
    };
    image.src = address(screen);
  }));
}
for (const figure of document.querySelectorAll("figure:has(figcaption)")) {
  const name = figure.querySelector("figcaption").textContent.split(/[;.] /)[0].toLowerCase().replace(/[^a-z0-9]+/g, "-");
  figure.querySelector(".data").before(button("Save as SVG", () => {
    const svg = figure.querySelector("svg").cloneNode(true);
    const style = screen?.querySelector("style") ?? document.querySelector("style");
    const own = document.createElementNS(svg.namespaceURI, "style");
    own.textContent = style.textContent;
    svg.prepend(own);
    save(address(svg), name + ".svg");
  }));
}

// Values under the pointer, read back through the scales of each plot.
const hover = document.body.appendChild(document.createElement("div"));
hover.className = "hover";
hover.hidden = true;
const points = new WeakMap();
const pointsOf = (path) => {
  if (!points.has(path)) {
    points.set(path, path.getAttribute("d").slice(1).split(/[LM]/).map((point) => point.split(/[ h]/).map(Number)));
  }
  return points.get(path);
};
const valueAt = (scale, pixel) => {
  const [from, to, low, high, log] = scale.split(" ");
  const share = (pixel - from) / (to - from);
  return log ? low * (high / low) ** share : Number(low) + share * (high - low);
};
const said = (value) => {
  const size = Math.abs(value);
  const digits = size >= 100 || !size ? 0 : size >= 10 ? 1 : size >= 1 ? 2 : size >= 0.1 ? 3 : 4;
  return value.toLocaleString("en", { minimumFractionDigits: digits, maximumFractionDigits: digits });
};
const pointIn = (element, event) =>
  new DOMPoint(event.clientX, event.clientY).matrixTransform(element.getScreenCTM().inverse());
const readings = {
  percentile: (x) => "p" + +(100 * (1 - 10 ** -x)).toFixed(Math.max(1, Math.ceil(x))),
  second: (x) => x.toFixed(1) + " s",
  value: (x) => said(x),
};
for (const svg of document.querySelectorAll("figure svg:has(.plot)")) {
  const plots = [...svg.querySelectorAll(".plot")];
  for (const title of plots.flatMap((plot) => [...plot.querySelectorAll("path > title")])) {
    title.parentNode.dataset.series = title.textContent;
    title.remove();
  }
  svg.addEventListener("pointerleave", () => { hover.hidden = true; });
  svg.addEventListener("pointermove", (event) => {
    const lines = [];
    for (const plot of plots) {
      const at = pointIn(plot, event);
      for (const path of plot.querySelectorAll("path[data-series]")) {
        const near = pointsOf(path).reduce((a, b) => (Math.abs(b[0] - at.x) < Math.abs(a[0] - at.x) ? b : a));
        if (Math.abs(near[0] - at.x) < 20 && getComputedStyle(path).display !== "none") {
          if (!lines.length && plot.dataset.reading !== "none") lines.push(readings[plot.dataset.reading](valueAt(plot.dataset.x, near[0])));
          lines.push(path.dataset.series + ": " + said(valueAt(plot.dataset.y, near[1])));
        }
      }
    }
    for (const path of svg.querySelectorAll(".event")) {
      const at = pointIn(path, event);
      const tips = path.dataset.tips.split("|");
      for (const [index, mark] of path.getAttribute("d").slice(1).split("M").entries()) {
        const [x, y, width] = mark.split(/[ h]/).map(Number);
        if (at.x > x - 2 && at.x < x + width + 2 && Math.abs(at.y - y) < 7) lines.push(path.dataset.name + " " + tips[index]);
      }
    }
    hover.hidden = !lines.length;
    hover.textContent = lines.join("\n");
    hover.style.left = Math.min(event.clientX + 14, innerWidth - hover.offsetWidth - 8) + "px";
    hover.style.top = Math.min(event.clientY + 14, innerHeight - hover.offsetHeight - 8) + "px";
  });
}

// Paper has no boxes to open. Sections that the reader left folded stay so.
addEventListener("beforeprint", () => {
  for (const details of document.querySelectorAll("section:not(#environment) details.list, details.warnings")) details.open = true;
});

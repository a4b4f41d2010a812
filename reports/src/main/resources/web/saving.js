// Saves each chart as SVG, each data table as CSV, and the first screen as a picture.
{
  const LINE = 16;
  const MARGIN = 12;
  const save = (address, name) => Object.assign(document.createElement("a"), { href: address, download: name }).click();
  const address = (type, text) => `data:${type};charset=utf-8,${encodeURIComponent(text)}`;
  const addressOf = (svg) => address("image/svg+xml", new XMLSerializer().serializeToString(svg));
  const button = (textContent, onclick) =>
    Object.assign(document.createElement("button"), { type: "button", className: "save", textContent, onclick });
  const element = (name, attributes, text = "") => {
    const made = document.createElementNS("http://www.w3.org/2000/svg", name);
    for (const [key, value] of Object.entries(attributes)) made.setAttribute(key, value);
    made.textContent = text;
    return made;
  };

  // The charts' style with the light colours written out: few programs other than browsers know variables.
  const styleAlone = () => {
    const [colours, rules] = document.querySelector("style").textContent.split("/* Rules */");
    return rules.replace(/var\((--[\w-]+)\)/g, (_, name) => colours.match(name + ": ([^;]+)")[1])
      + ".line, .part { vector-effect: non-scaling-stroke; }\n";
  };
  const wrapped = (text, width, font) => {
    const context = Object.assign(document.createElement("canvas").getContext("2d"), { font });
    const lines = [];
    for (const word of text.split(" ")) {
      const longer = lines.at(-1) + " " + word;
      // Another program may choose a wider font.
      if (lines.length && 1.1 * context.measureText(longer).width <= width) lines[lines.length - 1] = longer;
      else lines.push(word);
    }
    return lines;
  };
  // The drawing that the reader sees, on white, above its caption.
  const drawing = (figure, caption) => {
    const seen = [...figure.querySelectorAll("svg")].find((each) => each.getClientRects().length);
    const svg = seen.cloneNode(true);
    const { width, height } = seen.viewBox.baseVal;
    const hidden = hiddenDesigns().filter((box) => svg.querySelector("." + box.value));
    for (const box of hidden) svg.querySelectorAll("." + box.value).forEach((each) => each.remove());
    const names = hidden.map((box) => box.parentNode.textContent.trim()).join(", ");
    const font = "12px " + getComputedStyle(seen.querySelector("text")).fontFamily;
    const lines = wrapped(caption + (names && ` Not shown: ${names}.`), width, font);
    const size = { width: width + 2 * MARGIN, height: height + LINE * (lines.length + 1) + 2 * MARGIN };
    const alone = element("svg", { ...size, viewBox: `${-MARGIN} ${-MARGIN} ${size.width} ${size.height}` });
    alone.append(element("title", {}, seen.ariaLabel), element("style", {}, styleAlone()),
      element("rect", { class: "paper", x: -MARGIN, y: -MARGIN, ...size }), ...svg.childNodes,
      ...lines.map((line, index) => element("text", { class: "caption", y: height + LINE * (index + 1.5) }, line)));
    return alone;
  };

  // Numbers lose their separators, and a text that a spreadsheet would take for a formula gets an apostrophe.
  const field = (text) => {
    if (/^-?\d{1,3}(,\d{3})*(\.\d+)?(e[-+]\d+)?$/.test(text)) return text.replaceAll(",", "");
    const safe = text === "–" ? "" : text.replace(/^[=+@\t\r-]/, "'$&");
    return /[",\r\n]/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
  };
  const csv = (table) => cellsOf(table).map((row) => row.map(field).join(",") + "\n").join("");

  for (const data of document.querySelectorAll("details.data:has(table)")) {
    const { name = "table", caption } = data.dataset;
    const figure = data.closest("figure");
    const buttons = Object.assign(document.createElement("span"), { className: "saves" });
    if (figure) {
      buttons.append(button("Save as SVG", () => save(addressOf(drawing(figure, caption)), name + ".svg")));
    }
    buttons.append(
      button("Save as CSV", () => save(address("text/csv", csv(data.querySelector("table"))), name + ".csv")));
    data.before(buttons);
  }

  const screen = document.getElementById("screen")?.content.querySelector("svg");
  const savePicture = () => {
    const image = new Image();
    image.onload = () => {
      const canvas = document.createElement("canvas");
      canvas.width = 2 * screen.width.baseVal.value;
      canvas.height = 2 * screen.height.baseVal.value;
      canvas.getContext("2d").drawImage(image, 0, 0, canvas.width, canvas.height);
      save(canvas.toDataURL("image/png"), "rumbench.png");
    };
    image.src = addressOf(screen);
  };
  if (screen) {
    const buttons = Object.assign(document.createElement("span"), { className: "saves screen" });
    buttons.append(button("Save this screen as PNG", savePicture),
      button("as SVG", () => save(addressOf(screen), "first-screen.svg")));
    document.querySelector("#answer .conditions").before(buttons);
  }
}

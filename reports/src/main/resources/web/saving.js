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
    const made = document.createElementNS(document.querySelector("svg").namespaceURI, name);
    for (const [key, value] of Object.entries(attributes)) made.setAttribute(key, value);
    made.textContent = text;
    return made;
  };

  // The charts' style with the light colours written out: few programs other than browsers know variables.
  const styleAlone = () => {
    const [colours, rules] = document.querySelector("style").textContent.split("/* Rules */");
    return rules.replace(/var\((--[\w-]+)\)/g, (_, name) => colours.match(name + ": ([^;]+)")[1])
      + ".part { vector-effect: non-scaling-stroke; }\n";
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
  // A narrow drawing squeezes the lines of the wide one. Other programs would squeeze their width and dashes too.
  const unsqueeze = (line) => {
    const { a: stretch, e: shift } = line.parentNode.transform.baseVal[0].matrix;
    line.setAttribute("d", line.getAttribute("d").replace(/(?<=[ML])\S+/g, (x) => (stretch * x + shift).toFixed(2)));
    line.parentNode.before(line);
  };
  // The drawing that the reader sees, on white, above its caption.
  const drawing = (figure, caption) => {
    const seen = [...figure.querySelectorAll("svg")].find((each) => each.getClientRects().length);
    const svg = seen.cloneNode(true);
    const { width, height } = seen.viewBox.baseVal;
    const hidden = hiddenDesigns(figure);
    for (const box of hidden) svg.querySelectorAll("." + box.value).forEach((each) => each.remove());
    svg.querySelectorAll("[transform^=matrix] > .line").forEach(unsqueeze);
    const names = hidden.map((box) => box.name).join(", ");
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
  const UNITS = ["B", "KiB", "MiB", "GiB", "TiB"];
  const mebibytesOf = (text) => {
    const [, number, unit] = text.match(/^([\d,.]+) ([KMGT]iB|B)$/) ?? [];
    return unit && `${Number((number.replaceAll(",", "") * 1024 ** (UNITS.indexOf(unit) - 2)).toPrecision(4))}`;
  };
  // The number of a cell that may go on with an interval, a verdict or the mark of a warning.
  const numberOf = (cell) =>
    cell?.firstChild?.textContent.match(/^-?\d+(,\d{3})*(\.\d+)?(e[-+]\d+)?(?=$|[×*]|( %)? [±(]|, [a-z])/)?.[0];
  // Programs read figures with units or remarks as text, so their bare numbers get a column before them.
  const withNumbers = ([heading, ...texts], cells) => {
    const shown = [heading + ", as shown", ...texts];
    const sizes = texts.map(mebibytesOf);
    if (sizes.some(Boolean)) return [[heading + ", MiB", ...sizes], shown];
    const numbers = cells.map(numberOf);
    const hasRemarks = numbers.some((number, row) => number && number !== texts[row]);
    return hasRemarks ? [[heading, ...numbers], shown] : [[heading, ...texts]];
  };
  // Without the byte order mark, Excel garbles × and ±.
  // A design that the chart hides loses its rows and columns.
  const csv = (table) => {
    const hidden = hiddenDesigns(table.closest("figure")).map((box) => box.name);
    const isShown = (name) => !hidden.some((design) => ` ${name} `.replace(/[,:]/g, " ").includes(` ${design} `));
    const all = cellsOf(table);
    const rows = all.filter((row, index) => !index || isShown(row[0]));
    const body = [...table.rows].filter((_, index) => index && isShown(all[index][0]));
    const columns = rows[0].map((_, column) => rows.map((row) => row[column] ?? "")).flatMap((texts, column) => {
      if (!column) return [texts];
      return isShown(texts[0]) ? withNumbers(texts, body.map((row) => row.cells[column])) : [];
    });
    return "\uFEFF" + rows.map((_, row) => columns.map((column) => field(column[row] ?? "")).join(",") + "\n").join("");
  };
  const nameOf = (data) => `${data.closest("section")?.id ?? ""} ${data.querySelector("summary").textContent}`
    .toLowerCase().match(/[a-z0-9.]+/g).join("-");

  for (const data of document.querySelectorAll("details.data:has(table)")) {
    const table = data.querySelector("table");
    const { name = nameOf(data), caption } = data.dataset;
    const figure = data.closest("figure");
    const buttons = Object.assign(document.createElement("span"), { className: "saves" });
    if (figure) {
      buttons.append(button("Save as SVG", () => save(addressOf(drawing(figure, caption)), name + ".svg")));
    }
    buttons.append(button("Save as CSV", () => save(address("text/csv", csv(table)), name + ".csv")));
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

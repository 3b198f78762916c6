// import-review.js — choosing a range in the sheet, and moving among the values. Without it the range is typed.
//
//   [data-grid]    the sheet: click, drag, Shift and the arrow keys write the range into [data-range]
//   [data-values]  the entries: one stop for Tab, the arrow keys go from value to value; Escape leaves a correction

const ARROWS = { ArrowUp: [-1, 0], ArrowDown: [1, 0], ArrowLeft: [0, -1], ArrowRight: [0, 1] };
const letter = (at) => (at < 26 ? "" : letter(Math.floor(at / 26) - 1)) + String.fromCharCode(65 + (at % 26));
const clamp = (value, last) => Math.max(0, Math.min(value, last));

const chooseRanges = (pane, field) => {
  const rows = [...pane.querySelectorAll("tbody tr")];
  const width = pane.querySelectorAll("thead [data-column]").length;
  let anchor, end; // {row, column}: a position among `rows` and a column; null for all of them

  const show = () => {
    const span = (name) => (anchor[name] === null || end[name] === null ? null : [anchor[name], end[name]].sort((a, b) => a - b));
    const [down, across] = [span("row"), span("column")];
    const corner = (at) => (across ? letter(across[at]) : "") + (down ? rows[down[at]].dataset.line : "");
    field.value = corner(0) === corner(1) ? corner(0) : `${corner(0)}:${corner(1)}`;
    const within = (ends, value) => !ends || (ends[0] <= value && value <= ends[1]);
    rows.forEach((row, at) => {
      for (const cell of row.querySelectorAll("td[data-column]"))
        cell.classList.toggle("is-chosen", within(down, at) && within(across, Number(cell.dataset.column)));
    });
  };
  const pointAt = (target) => {
    const cell = target.closest("tbody :is(th, td), th[data-column]");
    const row = cell ? rows.indexOf(cell.parentElement) : -1;
    return cell && { row: row < 0 ? null : row, column: "column" in cell.dataset ? Number(cell.dataset.column) : null };
  };

  pane.addEventListener("mousedown", (event) => {
    const point = event.button === 0 && pointAt(event.target);
    if (!point) return;
    event.preventDefault();
    pane.focus({ preventScroll: true });
    end = point;
    if (!event.shiftKey || !anchor) anchor = point;
    show();
  });
  pane.addEventListener("mouseover", (event) => {
    const point = event.buttons === 1 && anchor && pointAt(event.target);
    if (!point) return;
    end = point;
    show();
  });
  pane.addEventListener("keydown", (event) => {
    const step = event.target === pane && ARROWS[event.key];
    if (!step) return;
    event.preventDefault();
    const column = end ? (end.column ?? -1) + step[1] : -1; // left of column A is the whole row
    end = { row: end ? clamp((end.row ?? 0) + step[0], rows.length - 1) : 0, column: column < 0 ? null : clamp(column, width - 1) };
    if (!event.shiftKey || !anchor) anchor = end;
    show();
    const cell = rows[end.row].querySelector(`[data-column="${end.column}"]`) ?? rows[end.row].firstElementChild;
    cell.scrollIntoView({ block: "nearest", inline: "nearest" });
  });
  const chosen = pane.querySelector(".is-chosen");
  if (chosen) pane.scrollTop = chosen.offsetTop - pane.clientHeight / 2;
};

const moveAmongValues = (pane) => {
  const links = [...pane.querySelectorAll(".value > a")];
  const first = pane.querySelector("tr:target .value > a") ?? links[0];
  pane.querySelector(".edit")?.scrollIntoView({ block: "nearest", inline: "nearest" });
  for (const link of links) link.tabIndex = link === first ? 0 : -1;
  pane.addEventListener("keydown", (event) => {
    if (event.key === "Escape" && !event.isComposing) pane.querySelector("[data-cancel]")?.click();
    const step = links.includes(event.target) && ARROWS[event.key];
    if (!step) return;
    event.preventDefault();
    const cell = event.target.parentElement;
    const row = pane.querySelector("table").rows[cell.parentElement.rowIndex + step[0]];
    const next = step[0] ? row?.cells[cell.cellIndex].querySelector(":scope > a") : links[links.indexOf(event.target) + step[1]];
    if (!next) return;
    [event.target.tabIndex, next.tabIndex] = [-1, 0];
    next.focus();
  });
};

const [grid, range, values] = ["grid", "range", "values"].map((name) => document.querySelector(`[data-${name}]`));
if (grid && range) chooseRanges(grid, range);
if (values) moveAmongValues(values);

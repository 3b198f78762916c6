// rows.js — gives 「…を追加」 further spare rows, once those that came with the page are in use.
// Cells copied in Excel are pasted into the boxes of repeated rows, as into a spreadsheet: to the right and
// below, with rows added where there are too few. Only boxes are filled in; nothing is saved by it. A text (textarea)
// takes a row as a line, its cells apart by tabs, without the quotes of Excel.
//
//   [data-rows]    around the rows; its value is how many there may be, empty where their number is given
//   [data-row]     a row: its boxes are the columns. [data-row-no] in it says its number. Where its fields have
//                  numbered names, its value is what they begin with (count_3_). A row may hold rows of its own
//   .add-row       the details element around a spare row
//   .rows-said     in the same place (role=status): what was pasted, what fitted nowhere, and the button to undo it

import { attachAll } from "./choices.js";

const BOXES = "input:not([type=hidden], [type=search], [type=checkbox], [type=radio], [type=file]), select, textarea";
const MOST_NAMED = 5; // cells that fitted nowhere; of the others their count is enough
let composing = false;
let last = null; // the paste that can be undone: {table, start, changes: [[box, before, after]], added: [row], isFresh}

const boxesOf = (row) => [...row.querySelectorAll(BOXES)].filter((box) => box.closest("[data-row]") === row);
const rowsOf = (table) => [...table.querySelectorAll("[data-row]")].filter((row) => row.closest("[data-rows]") === table);
const foldOf = (row) => (row.parentElement.matches(".add-row") ? row.parentElement : null);

// Tabs between cells, line ends between rows. Excel puts a cell into quotes only where it holds one of them.
const cellsOf = (copied) => {
  const text = copied.replace(/\r\n?/g, "\n").replace(/\n$/, "");
  const cell = /"((?:[^"]|"")*)"(?=[\t\n]|$)|[^\t\n]*/y;
  const rows = [[]];
  for (;;) {
    const [plain, quoted] = cell.exec(text);
    rows.at(-1).push(quoted?.match(/[\t\n]/) ? quoted.replaceAll('""', '"') : plain);
    const stop = text[cell.lastIndex];
    if (!stop) return rows;
    if (stop === "\n") rows.push([]);
    cell.lastIndex += 1;
  }
};

// What was copied in a sheet brings a table along.
const isSheet = (clipboard) => clipboard.getData("text/html").includes("<table");

// Lines of a text stay together in a box that takes several; a column of a sheet does not.
const isForRows = (start, rows, clipboard) => {
  if (rows.length === 1 && rows[0].length === 1) return start.matches("select") || rows[0][0].includes("\n");
  const isText = start.matches("textarea") && rows.every((row) => row.length === 1);
  return !isText || isSheet(clipboard);
};

const same = (words) => words.normalize("NFKC").replace(/[\s\p{Cf}]/gu, ""); // unseen marks come along from other programs

// What the box would hold of a cell; undefined where it takes none, or no choice has these words.
const fitting = (box, cell) => {
  if (box.disabled || box.readOnly) return undefined;
  if (!box.options) return box.matches("textarea") ? cell : cell.replaceAll("\n", " ");
  return [...box.options].find((option) => same(option.text) === same(cell) || (!same(cell) && !option.value))?.value;
};

const fill = (box, value) => {
  box.value = value;
  if (value) box.closest("details.rare")?.setAttribute("open", "");
  for (const name of ["input", "change"]) box.dispatchEvent(new Event(name, { bubbles: true }));
};

const empty = (box) => {
  if (box.options) box.selectedIndex = 0;
  else if (box.matches("[type=checkbox], [type=radio]")) box.checked = false;
  else if (!box.name.endsWith("-asked")) box.value = "";
};
const isEmpty = (box) => (box.options ? box.selectedIndex === 0 : !box.value);

// A formset says how many rows it has, and numbers their names from 0.
const totalOf = (table) => table.querySelector("[name$=-TOTAL_FORMS]");

// A further spare row behind the last one; undefined where the table takes no more.
const grown = (table) => {
  const rows = rowsOf(table);
  const model = foldOf(rows.at(-1));
  if (!model || rows.length >= Number(table.dataset.rows)) return undefined;
  const fold = model.cloneNode(true);
  const row = fold.querySelector("[data-row]");
  const number = rows.length + 1;
  const before = row.dataset.row;
  const after = before.replace(/\d+(?=\D*$)/, (digits) => Number(digits) + 1);
  fold.open = false;
  row.ariaLabel = row.ariaLabel?.replace(/\d+/, number);
  for (const leftover of row.querySelectorAll(".err, .choice-search")) leftover.remove();
  for (const element of [row, ...row.querySelectorAll("*")]) {
    element.classList.remove("is-error");
    element.removeAttribute("data-searched");
    for (const name of ["id", "for", "aria-describedby", "name", "data-row"]) {
      const value = element.getAttribute(name);
      if (!value) continue;
      if (before) element.setAttribute(name, value.replaceAll(before, after));
      else if (name !== "name") element.setAttribute(name, value.replace(/\S+/g, (id) => `row${number}-${id}`));
    }
    if (element.matches("[data-row-no]") && element.closest("[data-row]") === row) element.textContent = number;
    if (element.matches("input, select, textarea")) empty(element);
  }
  if (totalOf(table)) totalOf(table).value = number;
  model.after(fold);
  attachAll();
  return row;
};

// Whoever has opened the last spare row: the user, a paste or a restored buffer. The event does not bubble.
document.addEventListener(
  "toggle",
  ({ target }) => {
    if (!target.matches(".add-row[open]")) return;
    const table = target.closest("[data-rows]");
    if (foldOf(rowsOf(table).at(-1))?.open) grown(table);
  },
  { capture: true },
);

// The button is gone once its row is open, so the focus goes into the row.
document.addEventListener("click", (event) => {
  const fold = event.target.closest?.(".add-row > summary")?.parentElement;
  if (!fold) return;
  event.preventDefault();
  fold.open = true;
  fold.querySelector(BOXES).focus();
});

// In one table at a time: only the last paste can be undone, and no older button may stay.
const say = (table, lines) => {
  for (const said of document.querySelectorAll(".rows-said")) said.replaceChildren();
  const place = [...table.querySelectorAll(".rows-said")].find((said) => said.closest("[data-rows]") === table);
  place.append(...lines.map((line) => Object.assign(document.createElement("p"), { textContent: line })));
  if (!last) return;
  const button = Object.assign(document.createElement("button"), { type: "button", className: "btn btn-s btn-n" });
  button.textContent = "元に戻す";
  button.addEventListener("click", undo);
  place.append(button);
};

const undo = () => {
  const { table, start, changes, added } = last;
  last = null;
  for (const [box, before, after] of changes) if (box.value === after) fill(box, before); // typed since: it stays
  for (const row of added) if (boxesOf(row).every(isEmpty)) foldOf(row).open = false;
  start.focus();
  say(table, ["貼付けを元に戻しました。"]);
};

const labelOf = (box) => box.labels[0].firstChild.textContent.trim();

const paste = (start, cells) => {
  const table = start.closest("[data-rows]");
  const first = rowsOf(table).indexOf(start.closest("[data-row]"));
  const column = boxesOf(start.closest("[data-row]")).indexOf(start);
  const [changes, added, unfit] = [[], [], []];
  let [pasted, beyond] = [0, 0];
  for (const line of cells) {
    const row = rowsOf(table)[first + pasted] ?? grown(table);
    if (!row) break;
    if (foldOf(row)?.open === false) {
      foldOf(row).open = true;
      added.push(row);
    }
    pasted += 1;
    const boxes = boxesOf(row).slice(column);
    beyond = Math.max(beyond, line.findLastIndex(Boolean) + 1 - boxes.length);
    for (const [place, box] of boxes.slice(0, line.length).entries()) {
      const value = fitting(box, line[place]);
      if (value === undefined) unfit.push(`${first + pasted}行目の「${labelOf(box)}」に、「${line[place]}」は入力できません。`);
      else changes.push([box, box.value, value]);
    }
  }
  for (const [box, , value] of changes) fill(box, value);
  last = { table, start, changes: changes.map(([box, before]) => [box, before, box.value]), added, isFresh: true };
  const lines = [`${pasted}行を貼り付けました。`, ...unfit.slice(0, MOST_NAMED)];
  if (unfit.length > MOST_NAMED) lines.push(`ほかに${unfit.length - MOST_NAMED}か所、入力できないセルがあります。`);
  if (beyond > 0) lines.push(`右の${beyond}列は、対応する欄がないため貼り付けていません。`);
  if (pasted < cells.length) lines.push(`下の${cells.length - pasted}行は、行が不足するため貼り付けていません。`);
  say(table, lines);
};

const asText = (cells) => {
  if (cells.length === 1 && cells[0].length === 1) return cells[0][0];
  return cells.map((line) => line.map((cell) => cell.replaceAll("\n", " ")).join("\t")).join("\n");
};

document.addEventListener("paste", (event) => {
  const start = document.activeElement; // a select has no text cursor: the event itself comes to another place
  const copied = event.clipboardData.getData("text/plain");
  if (composing || !copied) return;
  const cells = cellsOf(copied);
  if (start.matches(`[data-rows] [data-row] :is(${BOXES})`) && isForRows(start, cells, event.clipboardData)) {
    event.preventDefault();
    paste(start, cells);
  } else if (start.matches("textarea") && copied.includes('"') && isSheet(event.clipboardData)) {
    event.preventDefault();
    document.execCommand("insertText", false, asText(cells)); // the one way that the browser's own undo knows
  }
});

document.addEventListener("compositionstart", () => (composing = true));
document.addEventListener("compositionend", () => (composing = false));

// Ctrl+Z takes the paste back as long as nothing was typed after it; then it belongs to the box again.
document.addEventListener("input", (event) => {
  if (event.isTrusted && last) last.isFresh = false;
});
document.addEventListener("keydown", (event) => {
  const isUndo = (event.ctrlKey || event.metaKey) && !event.shiftKey && event.key.toLowerCase() === "z";
  if (!isUndo || !last?.isFresh || !last.table.contains(event.target)) return;
  event.preventDefault();
  undo();
});

// choices.js — a long choice gets a search field. It only hides choices, so the form is the same without it.
import { isComposing } from "./enter.js";

const MANY = 50;
const SHOWN_ROWS = 8;

// Width, case, katakana and blanks make no difference.
const fold = (text) =>
  text.normalize("NFKC").toLowerCase().replace(/[ァ-ヶ]/g, (kana) => String.fromCharCode(kana.charCodeAt(0) - 0x60));

const isChosen = (row) => (row instanceof HTMLOptionElement ? row.selected && row.value : row.querySelector(":checked"));
const groupOf = (row) => row.closest("optgroup, [role=group]");

const attach = (list) => {
  const isSelect = list instanceof HTMLSelectElement;
  const rowsOf = () => [...list.querySelectorAll(isSelect ? "option" : "label")];
  if ("searched" in list.dataset || !list.id || rowsOf().length <= MANY) return;
  list.dataset.searched = "";
  const bar = document.createElement("div");
  bar.className = "choice-search";
  bar.innerHTML =
    '<input class="in" type="search" autocomplete="off" aria-label="選択肢の絞込み" placeholder="名称の一部で絞り込む">' +
    '<span class="small muted" role="status"></span>';
  const [input, status] = bar.children;
  input.setAttribute("aria-controls", list.id);
  list.before(bar);
  const size = list.size;
  let found = [];

  const filter = () => {
    const words = fold(input.value).split(/\s+/).filter(Boolean);
    const rows = rowsOf();
    found = rows.filter((row) => {
      const group = groupOf(row);
      const text = fold(`${group?.label ?? group?.ariaLabel ?? ""}${row.textContent}`).replace(/\s/g, "");
      return words.every((word) => text.includes(word));
    });
    for (const row of rows) row.hidden = !found.includes(row) && !isChosen(row);
    for (const group of new Set(rows.map(groupOf))) if (group) group.hidden = !group.querySelector(":is(option, label):not([hidden])");
    if (isSelect) list.size = words.length ? Math.min(Math.max(found.length + 1, 2), SHOWN_ROWS) : size;
    status.textContent = !words.length ? "" : found.length ? `${found.length}件` : "該当なし。短い言葉で検索してください。";
  };

  // What is typed here is no change of the form: neither the guard nor the autosave hears of it.
  for (const type of ["input", "change"])
    input.addEventListener(type, (event) => {
      event.stopPropagation();
      if (type === "input") filter();
    });

  // Enter takes the only match, and never sends the form.
  input.addEventListener("keydown", (event) => {
    if (isComposing(event) || !["Enter", "ArrowDown"].includes(event.key)) return;
    event.preventDefault();
    if (!isSelect) return found[0]?.querySelector("input").focus();
    if (found.length === 1) {
      found[0].selected = true;
      for (const type of ["input", "change"]) list.dispatchEvent(new Event(type, { bubbles: true }));
    }
    list.focus();
  });
};

export const attachAll = () => document.querySelectorAll(".field > select, .field :is(.boxes, .boxes-v)").forEach(attach);
attachAll();
document.addEventListener("htmx:afterSettle", attachAll);

// redaction.js — the editor of 墨塗り. Its forms and links work alone; this sends them without leaving the page, and
// lets the pointer and the keys draw the box or select the characters that a form then sends.

import { isComposing } from "./enter.js";
import { PATIENCE_MS, refreshToken } from "./guard.js";

const MM = 72 / 25.4;
const LEAST = 3; // points: a shorter drag is a click
const POLL_MS = 4000;
const UNSAVED = "保存できたか確認できません。接続またはログインの状態を確認して、ページを再読込みしてください。";
const NO_PICTURE = "ページの画像を表示できません。ページを再読込みしてください。";
const ARROWS = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] };
const byId = (id) => document.getElementById(id);
const [main, view, sheet, picture] = ["main", "view", "sheet", "picture"].map(byId);
const clamp = (value, least, most) => Math.min(Math.max(value, least), most);
const pageSize = () => byId("overlay").viewBox.baseVal;
const shown = (root = document) => ["page", "turn"].map((name) => root.forms.change.elements[name].value).join();
const chosenPart = () => document.querySelector("#parts :checked")?.value ?? "";

let pending = null; // not sent yet: a box { x, y, width, height, isMove }, or characters { anchor, at }
let drag = null; // what the pointer does while it is down
let characters = null; // [text, left, top, right, bottom, line] of the page, once they are needed
let queue = Promise.resolve();
let underWay = 0;

const say = (words, look = "") => Object.assign(byId("said"), { textContent: words, className: `saved ${look}` });

// Talking to the server

const fetchPage = async (url, options) => {
  const response = await fetch(url, { ...options, signal: AbortSignal.timeout(3 * PATIENCE_MS) });
  const page = new DOMParser().parseFromString(await response.text(), "text/html");
  if (!page.getElementById("redact")) throw new Error("not the editor");
  return [page, response];
};

const show = (page) => {
  const focused = document.activeElement;
  const isSamePage = shown(page) === shown();
  const isSameText = page.getElementById("overlay").dataset.reading === byId("overlay").dataset.reading;
  if (!isSamePage || !isSameText) pending = drag = characters = null;
  const scrolls = ["thumbs", "parts", "list"].map((id) => [id, byId(id).scrollTop]);
  const open = [...main.querySelectorAll("#position[open], #doubtful[open], #page-menu[open]:has([id]:focus)")].map(({ id }) => id);
  for (const part of main.querySelectorAll("[data-swap]")) part.replaceWith(page.getElementById(part.id));
  for (const id of open) byId(id)?.setAttribute("open", "");
  for (const [id, top] of scrolls) byId(id).scrollTop = top;
  if (!isSamePage) {
    sheet.classList.add("is-loading"); // new marks must never lie on the old picture
    const next = page.getElementById("picture");
    for (const name of ["width", "height", "alt", "src"]) picture.setAttribute(name, next.getAttribute(name));
    view.scrollTo(0, 0);
  }
  const word = main.querySelector(".rd-word[aria-current]");
  word?.closest("li").scrollIntoView({ block: "nearest" });
  if (!focused.isConnected) {
    const same = focused.matches(".rd-word, #accept, #reject") ? null : byId(focused.id);
    (same?.matches(":not(:disabled)") ? same : (word ?? view)).focus({ preventScroll: true });
  }
  draw();
  if (sheet.dataset.tool === "text") loadCharacters();
};

const request = (url, body, done = "") => {
  underWay += 1;
  queue = queue.then(async () => {
    try {
      const [page, response] = await fetchPage(url, body && { method: "POST", body });
      const refusal = page.querySelector("#notes .note-err")?.textContent.trim();
      show(page);
      if (response.ok) history.replaceState(null, "", response.url);
      if (refusal) say("保存していません", "ng");
      else if (body) say(done || `${new Date().toLocaleTimeString("ja-JP", { timeStyle: "short" })}に保存しました`, "ok");
      else main.querySelector(".mk-selected")?.scrollIntoView({ block: "nearest", inline: "nearest" });
    } catch {
      say(body ? UNSAVED : "ページを表示できません。再読込みしてください。", "ng");
    }
    underWay -= 1;
  });
};

const send = (form, button, more = {}, url = button?.getAttribute("formaction") ?? form.getAttribute("action")) => {
  refreshToken(form);
  const body = new FormData(form, button);
  if (!body.has("part")) body.set("part", chosenPart());
  for (const [name, value] of Object.entries(more)) body.set(name, value);
  say("保存しています");
  request(url, body, form.id === "undo-form" ? "元に戻しました" : "");
};

const go = (href) => request(`${href}&part=${chosenPart()}`);

// A button that was pressed before the last answer has come speaks of a page that is no longer shown.
main.addEventListener("submit", (event) => {
  if (event.target.hasAttribute("data-leaves")) return;
  event.preventDefault();
  if (!underWay) send(event.target, event.submitter);
});

window.addEventListener("beforeunload", (event) => underWay && event.preventDefault());
picture.addEventListener("load", () => sheet.classList.remove("is-loading"));
picture.addEventListener("error", () => say(NO_PICTURE, "ng"));

// While pages are read, their suggestions arrive; what somebody is working in is left alone.
setInterval(async () => {
  if (underWay || !byId("reading").hasAttribute("data-running")) return;
  const before = queue;
  const [page] = await fetchPage(`${location.pathname}${location.search}`).catch(() => []);
  if (!page || queue !== before || shown(page) !== shown()) return;
  const isBusy = pending || drag || document.activeElement.closest(".rd-side form, details");
  const isRunning = page.querySelector("#reading[data-running]");
  const isNew = !isRunning || page.forms.change.elements.lock.value !== document.forms.change.elements.lock.value;
  if (isNew && !isBusy) {
    const part = chosenPart();
    show(page);
    choosePart(part);
  } else if (isRunning) byId("reading").replaceWith(page.getElementById("reading"));
}, POLL_MS);

// The box or the characters that are not sent yet

const selectedCharacters = () => [Math.min(pending.anchor, pending.at), Math.max(pending.anchor, pending.at)];

const draw = () => {
  let boxes = pending ? [pending] : [];
  if (pending?.at >= 0) {
    const [first, last] = selectedCharacters();
    const chosen = characters.slice(first, last + 1);
    boxes = chosen.map(([, x, y, right, bottom]) => ({ x, y, width: right - x, height: bottom - y }));
  }
  const layer = byId("pending");
  layer.replaceChildren(
    ...boxes.map((box) => {
      const rect = document.createElementNS(layer.namespaceURI, "rect");
      for (const name of ["x", "y", "width", "height"]) rect.setAttribute(name, box[name]);
      return rect;
    }),
  );
};

const announce = () => {
  draw();
  byId("pending").lastChild?.scrollIntoView({ block: "nearest", inline: "nearest" });
  if (pending.at >= 0) {
    const [first, last] = selectedCharacters();
    const text = characters.slice(first, last + 1).map(([letter]) => letter);
    say(`選択中：${text.slice(-20).join("")}`);
  } else {
    const [x, y, width, height] = ["x", "y", "width", "height"].map((name) => Math.round(pending[name] / MM));
    say(`左から${x}mm・上から${y}mm、${width}×${height}mm`);
  }
};

const commit = () => {
  if (pending.at >= 0) {
    const [first, last] = selectedCharacters();
    const form = document.forms.change;
    send(form, null, { first, last, reading: byId("overlay").dataset.reading }, byId("overlay").dataset.markCharacters);
  } else {
    const lengths = { left: pending.x, top: pending.y, width: pending.width, height: pending.height };
    const more = Object.fromEntries(Object.entries(lengths).map(([name, length]) => [name, (length / MM).toFixed(2)]));
    send(byId("box-form"), byId(pending.isMove ? "move" : "add"), { ...more, part: chosenPart() });
  }
  pending = null;
};

const cancel = () => {
  pending = drag = null;
  draw();
  say("");
};

const loadCharacters = async () => {
  const page = shown();
  if (characters) return;
  const found = await fetch(byId("overlay").dataset.characters).then((response) => response.json(), () => null).catch(() => null);
  if (page !== shown()) return;
  characters = found?.characters ?? null;
  if (!characters?.length) say("このページには、選択できる文字がありません。枠で囲んでください。", "warn");
};

const nearest = (x, y, among = () => true) => {
  const far = ([, left, top, right, bottom]) => Math.hypot((left + right) / 2 - x, (top + bottom) / 2 - y);
  let best = -1;
  characters.forEach((one, at) => {
    if (among(one) && (best < 0 || far(one) < far(characters[best]))) best = at;
  });
  return best;
};

const movableBox = () => {
  const box = main.querySelector(".mk-selected svg:has(circle)");
  const lengths = ["x", "y", "width", "height"].map((name) => [name, Number(box?.getAttribute(name))]);
  return box && { ...Object.fromEntries(lengths), isMove: true };
};

const keepOnPage = (box) => {
  const { width, height } = pageSize();
  Object.assign(box, { width: clamp(box.width, MM, width), height: clamp(box.height, MM, height) });
  return Object.assign(box, { x: clamp(box.x, 0, width - box.width), y: clamp(box.y, 0, height - box.height) });
};

// Tools

const press = (name, value) => {
  sheet.dataset[name] = value;
  for (const button of main.querySelectorAll(`button[data-${name}]`)) {
    button.setAttribute("aria-pressed", button.dataset[name] === value);
  }
};

const useTool = async (tool) => {
  cancel();
  press("tool", tool);
  if (tool === "text") await loadCharacters();
};

// The keys begin in the upper part of what is in view.
const begin = async (tool) => {
  await useTool(tool);
  view.focus();
  const { left, top, width, height } = view.getBoundingClientRect();
  const { x, y } = pointOf({ clientX: left + width / 4, clientY: top + height / 4 });
  if (tool === "box") pending = keepOnPage({ x, y, width: 30 * MM, height: 6 * MM });
  else if (characters?.length) pending = { anchor: nearest(x, y), at: nearest(x, y) };
  if (pending) announce();
};

const choosePart = (key) => {
  for (const radio of main.querySelectorAll("#parts input")) radio.checked = radio.value === key;
  for (const select of main.querySelectorAll("select[name=part]")) select.value = key;
};

main.addEventListener("click", (event) => {
  const { tool, look } = event.target.closest("button")?.dataset ?? {};
  if (tool) (event.detail ? useTool : begin)(tool); // no detail: pressed by a key
  if (look) press("look", look);
  const link = event.target.closest("a[data-go]");
  if (link && !event.ctrlKey && !event.metaKey && !event.shiftKey) {
    event.preventDefault();
    go(link.getAttribute("href"));
  }
});

main.addEventListener("change", ({ target }) => {
  const hits = [...main.querySelectorAll(".rd-hits input")];
  if (target.name === "part") choosePart(target.value);
  else if (target.id === "zoom") sheet.dataset.zoom = target.value;
  else if (target.id === "all-hits") {
    const own = byId("selected").elements.mark.value;
    for (const hit of hits) hit.checked = target.checked || hit.value === own;
  } else if (hits.length > 1 && hits.includes(target)) byId("all-hits").checked = hits.every((hit) => hit.checked);
});

// The pointer

const pointOf = ({ clientX, clientY }) => {
  const [frame, { width, height }] = [sheet.getBoundingClientRect(), pageSize()];
  const x = clamp(((clientX - frame.left) / frame.width) * width, 0, width);
  return { x, y: clamp(((clientY - frame.top) / frame.height) * height, 0, height) };
};

sheet.addEventListener("pointerdown", (event) => {
  if (event.button || sheet.classList.contains("is-loading")) return;
  const from = pointOf(event);
  const box = !underWay && event.target.closest(".mk-selected") && movableBox();
  drag = { from, href: event.target.closest(".mk")?.dataset.href };
  if (box && event.target.matches("circle")) {
    const opposite = (start, length, at) => (at < start + length / 2 ? start + length : start);
    drag.corner = { x: opposite(box.x, box.width, from.x), y: opposite(box.y, box.height, from.y) };
  } else if (box) drag.box = box;
  sheet.setPointerCapture(event.pointerId);
});

sheet.addEventListener("pointermove", (event) => {
  if (!drag) return;
  const [to, { from, box, corner }] = [pointOf(event), drag];
  drag.hasMoved ||= Math.hypot(to.x - from.x, to.y - from.y) >= LEAST;
  if (!drag.hasMoved) return;
  if (box) pending = keepOnPage({ ...box, x: box.x + to.x - from.x, y: box.y + to.y - from.y });
  else if (corner || sheet.dataset.tool !== "text") {
    const { x, y } = corner ?? from;
    const size = { width: Math.abs(to.x - x), height: Math.abs(to.y - y) };
    pending = keepOnPage({ x: Math.min(x, to.x), y: Math.min(y, to.y), ...size, isMove: Boolean(corner) });
  } else if (characters?.length) pending = { anchor: nearest(from.x, from.y), at: nearest(to.x, to.y) };
  draw();
});

sheet.addEventListener("pointerup", () => {
  const done = drag;
  drag = null;
  if (done?.hasMoved && pending) commit();
  else if (done?.href && !done.hasMoved) go(done.href);
});

sheet.addEventListener("pointercancel", cancel);

// The keys

const nudge = ([dx, dy], { shiftKey, ctrlKey }) => {
  if (pending.at >= 0) {
    const [, left, top, right, bottom] = characters[pending.at];
    const isBeyond = ([, , otherTop, , otherBottom]) => (dy > 0 ? otherTop > (top + bottom) / 2 : otherBottom < (top + bottom) / 2);
    const at = dx ? clamp(pending.at + dx, 0, characters.length - 1) : nearest((left + right) / 2, (top + bottom) / 2, isBeyond);
    if (at >= 0) pending = { anchor: shiftKey ? pending.anchor : at, at };
  } else {
    const [step, names] = [(ctrlKey ? 10 : 1) * MM, shiftKey ? ["width", "height"] : ["x", "y"]];
    pending[names[0]] += dx * step;
    pending[names[1]] += dy * step;
    keepOnPage(pending);
  }
  announce();
};

const selectNext = (step) => {
  const words = [...main.querySelectorAll(".rd-word")];
  const next = words[clamp(words.findIndex((word) => word.hasAttribute("aria-current")) + step, 0, words.length - 1)];
  if (!next || underWay) return;
  next.focus();
  go(next.getAttribute("href"));
};

const beginMove = () => {
  pending = movableBox();
  if (!pending) return;
  press("tool", "box");
  view.focus();
  announce();
};

// What a key does; nothing where it has a meaning of its own.
const actionOf = (event) => {
  const { key, target } = event;
  const letter = event.code.replace(/^(Key|Digit|Numpad)/, "");
  if (event.ctrlKey || event.metaKey) {
    if (letter === "Z" && !event.shiftKey) return () => byId("undo").click();
    if (!(pending && ARROWS[key])) return null;
  }
  if (event.altKey || !target.closest("#redact")) return null;
  if (pending && target === view) {
    if (ARROWS[key]) return () => nudge(ARROWS[key], event);
    if (key === "Enter") return commit;
  }
  if (key === "Escape" && pending) return cancel;
  if (/^[1-9]$/.test(letter) && !ARROWS[key]) return () => byId(`part-${letter}`) && choosePart(byId(`part-${letter}`).value);
  if (letter === "N" || letter === "T") return () => begin(letter === "N" ? "box" : "text");
  if (letter === "M") return beginMove;
  if (!target.matches("#view, .rd-word")) return null;
  if (key === "ArrowUp" || key === "ArrowDown") return main.querySelector(".rd-word") && (() => selectNext(ARROWS[key][1]));
  if (!target.matches("#view, [aria-current]")) return null;
  return { Enter: () => byId("accept")?.click(), Delete: () => byId("reject")?.click() }[key];
};

main.addEventListener("keydown", (event) => {
  if (isComposing(event) || event.target.matches("select, input:not([type=radio], [type=checkbox])")) return;
  const action = actionOf(event);
  if (!action) return;
  event.preventDefault();
  action();
});

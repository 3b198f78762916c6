// buffer.js — a form with a long text keeps what is typed on the server, and offers it when it is opened again.
//
// The server forgets it when it takes the form (signin.buffering). No text stays in the browser, which others use too.
import { isWorthKeeping, leavesText, PATIENCE_MS, refreshToken, sendAfter } from "./guard.js";
import { element, NOT_SAVED, RETRY_MS, savedNow } from "./saving.js";
import { afterPause, typedBefore } from "./typing.js";

const ADDRESS = "/buffer/";
const FIELD = "buffered_as";
const SESSION_ENDED = "ログインの期限が切れました。このまま送信すると、ログイン後に続きから操作できます。";
const NO_PLACE = "一時保存の後に画面の内容が変更されたため、つぎの入力は復元できません。必要な部分をコピーしてください。";
const TOKENS = "[name=csrfmiddlewaretoken], [name=page_token]";
const ANEW_EACH_TIME = /token$|^field_labels$/;
const TYPED_INTO = "textarea, select, input:not([type=hidden], [type=file], [type=password], [type=submit])";

const isTicked = (field) => field.type === "checkbox" || field.type === "radio";
const boxesOf = (form) => {
  const boxes = new Map();
  const counts = {}; // the boxes of repeated rows share their names
  for (const field of [...form.elements].filter((one) => one.name && one.matches(TYPED_INTO))) {
    const name = isTicked(field) ? `${field.name}=${field.value}` : `${field.name}=`;
    counts[name] = (counts[name] ?? 0) + 1;
    boxes.set(`${name}#${counts[name]}`, field);
  }
  return boxes;
};
const labelOf = (field) => (field.ariaLabel ?? field.labels[0]?.textContent ?? "").replace(/必須|任意/, "").trim();

// A text, whether it is ticked, or the list of what is chosen.
const valueOf = (field) => {
  if (field.options) return [...field.selectedOptions].map((option) => option.value);
  return isTicked(field) ? field.checked : field.value;
};

const put = (field, value) => {
  if (field.options) for (const option of field.options) option.selected = value.includes(option.value);
  else field[isTicked(field) ? "checked" : "value"] = value;
  for (let fold = field.closest("details"); fold; fold = fold.parentElement.closest("details")) fold.open = true;
  field.dispatchEvent(new Event("input", { bubbles: true }));
};

// In place of its buttons, one of which had the focus.
const tell = (note, words) => {
  Object.assign(note, { textContent: words, tabIndex: -1 });
  note.focus();
};

class FormBuffer {
  constructor(form, address) {
    this.form = form;
    this.address = address;
    // Locks and the keys of rows: where they are others now, an old text would undo a newer one, or stand in a wrong row.
    const hidden = [...form.elements].filter((one) => one.type === "hidden" && !ANEW_EACH_TIME.test(one.name));
    this.base = JSON.stringify(hidden.map((one) => [one.name, one.value]));
    this.line = element("span", "", { role: "status", className: "saved saved-form" });
    this.last = Promise.resolve();
    this.opening = element("input", "", { type: "hidden", name: FIELD, value: crypto.getRandomValues(new BigUint64Array(1))[0] });
    form.append(this.opening);
    const buttons = form.querySelector("footer > .push");
    if (buttons) buttons.before(this.line);
    else form.append(this.line);
  }

  ask(options) {
    const usual = { redirect: "manual", signal: AbortSignal.timeout(PATIENCE_MS), headers: { "HX-Request": "true" } };
    return fetch(`${ADDRESS}?${new URLSearchParams({ form: this.address })}`, { ...usual, ...options });
  }

  say(text, kind) {
    // Not written again while it is the same: a screen reader would say it every time.
    if (this.line.textContent !== text) Object.assign(this.line, { textContent: text, className: `saved saved-form ${kind}` });
  }

  // One request after the other, and the form itself after all of them: an older one must not win.
  send(typed, opening) {
    this.last = this.last.then(async () => {
      refreshToken(this.form);
      const body = new FormData();
      for (const field of Object.entries({ [FIELD]: opening, typed })) body.append(...field);
      for (const token of this.form.querySelectorAll(TOKENS)) body.append(token.name, token.value);
      const answer = await this.ask({ method: "POST", body }).catch(() => ({ status: 503 }));
      if (answer.ok) return typed && this.say(savedNow(), "ok");
      if (answer.status === 401) return this.say(SESSION_ENDED, "ng");
      if (answer.status === 413) return this.say(await answer.text(), "ng");
      if (answer.status < 500) return this.say("一時保存できません。", "ng");
      this.say(NOT_SAVED, "warn");
      this.retry = setTimeout(() => (typed ? this.save() : this.send("", opening)), RETRY_MS);
    });
    sendAfter(this.form, this.last);
    return this.last;
  }

  save() {
    clearTimeout(this.retry);
    if (this.form.dataset.sending) return;
    this.isBehind = false;
    const fields = [...boxesOf(this.form)].map(([key, box]) => ({ key, label: labelOf(box), value: valueOf(box) }));
    this.send(JSON.stringify({ base: this.base, fields }), this.opening.value);
  }

  async offerAll() {
    const answer = await this.ask();
    if (answer.ok) (await answer.json()).kept.reverse().forEach((kept) => this.offer(kept));
  }

  offer(kept) {
    const { base, fields } = JSON.parse(kept.typed);
    const boxes = boxesOf(this.form);
    const other = fields.filter(({ key, value }) => `${value}` !== `${boxes.has(key) ? valueOf(boxes.get(key)) : ""}`);
    if (!other.length) return this.goOnWith(kept);
    const note = element("div", "", { className: "note note-warn note-top row", role: "status" });
    const [take, drop] = ["一時保存を復元", "一時保存を破棄"].map((words) => element("button", words, { type: "button", className: "btn btn-s" }));
    take.onclick = () => {
      if (this.restore(other, base === this.base ? boxes : new Map(), note)) this.goOnWith(kept);
      else note.append(drop);
    };
    drop.onclick = async () => {
      await this.send("", kept.opening);
      tell(note, "一時保存を破棄しました。");
    };
    note.append(element("span", `${kept.at}に一時保存した内容があります。`), take, drop);
    (this.form.querySelector(":scope > .pb") ?? this.form).prepend(note);
  }

  // All of it stands in the form: it goes when this is sent.
  goOnWith({ opening }) {
    if (opening !== this.opening.value) this.send("", this.opening.value);
    this.opening.value = opening;
  }

  // Whether everything found its box.
  restore(fields, boxes, note) {
    const placed = fields.filter(({ key }) => boxes.has(key));
    const left = fields.filter(({ key, value }) => !boxes.has(key) && typeof value === "string" && value);
    for (const { key, value } of placed) put(boxes.get(key), value);
    tell(note, placed.length < fields.length ? NO_PLACE : "一時保存した内容を復元しました。");
    for (const { label, value } of left) note.append(element("p", `${label}：${value}`, { className: "left-over" }));
    return placed.length === fields.length;
  }
}

const pause = afterPause(1500, (buffer) => buffer.save());
const targetOf = (form) => {
  const { pathname, search } = new URL(form.getAttribute("action") ?? "", location.href);
  return pathname + search;
};
const watch = (form, seen) => {
  const target = targetOf(form);
  const buffer = new FormBuffer(form, `${target}#${seen.filter((one) => one === target).length}`);
  seen.push(target);
  form.addEventListener("input", (event) => pause.typed(event, buffer));
  form.addEventListener("compositionstart", () => pause.composes(buffer));
  form.addEventListener("compositionend", () => pause.composed(buffer));
  form.addEventListener("submit", (event) => {
    pause.cancel(buffer);
    buffer.opening.disabled = leavesText(event); // unless it is sent, the server does not forget the text
    if (buffer.opening.disabled && buffer.isBehind) buffer.save();
    buffer.isBehind = false;
    sessionStorage.setItem(buffer.address, buffer.opening.value);
  });
  form.addEventListener("unsent", () => buffer.save());
  // Another button of the page does not wait for the pause in typing.
  form.addEventListener("input", () => (buffer.isBehind = true));
  window.addEventListener("submit", (event) => event.target !== form && buffer.isBehind && buffer.save(), true);
  // A form that came back with mistakes, or after a conflict, holds the newest text itself.
  const isRefused = form.matches(".outdated ~ form") || form.querySelector(".is-error, .summary-errors, [role=alert]");
  if (isRefused) buffer.opening.value = sessionStorage.getItem(buffer.address) ?? buffer.opening.value;
  else buffer.offerAll().catch(() => buffer.say("一時保存の有無を確認できませんでした。", "warn"));
  if (isRefused || typedBefore(form)) pause.composed(buffer);
};
const UNWATCHED = `form:not([data-autosave-url], :has([name=${FIELD}])):has(textarea)`;
const watchAll = (seen = []) =>
  document.querySelectorAll(`${UNWATCHED}[data-guard]`).forEach((form) => watch(form, seen));
watchAll();
// A page may have many small forms, so these ask the server only once their text is entered.
document.addEventListener("focusin", ({ target }) => {
  const form = target.matches("textarea") ? target.form : null;
  if (!form?.matches(UNWATCHED) || !isWorthKeeping(form)) return;
  const forms = [...document.forms];
  watch(form, forms.slice(0, forms.indexOf(form)).map(targetOf));
});
// A page that was updated in place has a new form.
document.querySelector("main")?.addEventListener("htmx:afterSettle", ({ target }) => target.id === "main" && watchAll());

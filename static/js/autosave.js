// autosave.js — form[data-autosave-url] keeps a draft of what is typed and shows the official sheet made from it.
//
//   data-autosave-url      where the form's fields are posted, 300 ms after a pause in typing
//   data-preview-target    selector of the element that takes the answer (a fragment of HTML; hx-swap-oob works in it)
//   data-save-before       selector of links that save the form first; their path is sent as `then`
//   data-unsaved           the form holds input that is not saved; set by the server or by typing
//   [data-saved]           the line (role=status) that says when it was saved, or that it was not
//
// The answer: 2xx or 422 with the fragment. 409 with words: no longer to be edited; they are shown, nothing is tried again.
// A redirect, 401 or 403 means that the session has ended: the text stays.
import { markSaved, PATIENCE_MS, refreshToken, sendAfter } from "./guard.js";
import { element, NOT_SAVED, RETRY_MS, savedNow } from "./saving.js";
import { afterPause, typedBefore } from "./typing.js";

const SESSION_ENDED =
  "ログインの期限が切れました。入力した内容はこの画面に残っています。別のタブでログインしてから、「再試行」を押してください。";
const busy = new WeakMap(); // form -> "sending" | "again": one request at a time, so that an older one cannot win

const line = () => document.querySelector("[data-saved]");

const say = (text, kind, ...more) => {
  const place = line();
  if (!place) return;
  place.className = kind ? `saved ${kind}` : "saved";
  place.replaceChildren(text, ...more);
};

const sessionEnded = (form) => {
  form.dataset.sessionEnded = "yes";
  const login = element("a", "ログイン画面を開く", { href: "/", target: "_blank" });
  const again = element("button", "再試行", { type: "button", className: "btn btn-s" });
  again.addEventListener("click", () => save(form));
  say(SESSION_ENDED, "ng", login, again);
};

const show = (form, html) => {
  const target = document.querySelector(form.dataset.previewTarget || "");
  if (!target || !html) return;
  window.htmx.swap(target, html, { swapStyle: "innerHTML" });
};

const post = async (form) => {
  if (form.dataset.sessionEnded) refreshToken(form);
  const answer = await fetch(form.dataset.autosaveUrl, {
    method: "POST",
    body: new FormData(form),
    redirect: "manual",
    signal: AbortSignal.timeout(PATIENCE_MS),
    headers: { "HX-Request": "true" },
  });
  if (answer.type === "opaqueredirect" || answer.status === 401 || answer.status === 403) {
    sessionEnded(form);
    return;
  }
  if (answer.status === 409 || answer.status === 413) {
    say(await answer.text(), "ng");
    return;
  }
  if (!answer.ok && answer.status !== 422) throw new Error(`autosave: ${answer.status}`);
  delete form.dataset.sessionEnded;
  show(form, await answer.text());
  if (busy.get(form) === "again") return; // more was typed meanwhile: that is not saved yet
  markSaved(form);
  say(savedNow());
};

const save = async (form) => {
  if (busy.has(form)) {
    busy.set(form, "again");
    return;
  }
  if (form.dataset.sending) return;
  busy.set(form, "sending");
  try {
    const request = post(form);
    // A draft that arrived after 保存 would make the saved form look unsaved.
    sendAfter(form, request.catch(() => {}));
    await request;
  } catch {
    say(NOT_SAVED, "warn");
    setTimeout(save, RETRY_MS, form);
  }
  const again = busy.get(form) === "again";
  busy.delete(form);
  if (again) save(form);
};

const pause = afterPause(300, save);
const formOf = (event) => {
  const form = event.target.form ?? null;
  return form?.dataset.autosaveUrl ? form : null;
};

document.addEventListener("input", (event) => formOf(event) && pause.typed(event, formOf(event)));
document.addEventListener("compositionstart", (event) => formOf(event) && pause.composes(formOf(event)));
document.addEventListener("compositionend", (event) => formOf(event) && pause.composed(formOf(event)));
document.addEventListener("input", (event) => formOf(event)?.setAttribute("data-unsaved", ""));
for (const form of document.querySelectorAll("form[data-autosave-url]")) {
  if (!typedBefore(form)) continue;
  form.setAttribute("data-unsaved", "");
  save(form);
}

document.addEventListener("click", (event) => {
  const form = document.querySelector("form[data-save-before][data-unsaved]");
  const link = form && event.target.closest(form.dataset.saveBefore);
  if (!link || link.hash || event.ctrlKey || event.metaKey || event.shiftKey) return;
  event.preventDefault();
  const button = element("button", "", { type: "submit", name: "then", value: link.pathname, hidden: true });
  form.append(button);
  form.requestSubmit(button);
});

// From guard.js: the server did not answer, and what was typed last is still to be kept.
document.addEventListener("unsent", (event) => {
  if (!event.target.dataset.autosaveUrl) return;
  event.preventDefault();
  say(event.detail, "warn");
  setTimeout(save, RETRY_MS, event.target);
});

// Sending the form after the session has ended would lead to the sign-in page and lose the text.
document.addEventListener("submit", (event) => {
  const form = event.target;
  if (!form.dataset.autosaveUrl) return;
  pause.cancel(form);
  if (!form.dataset.sessionEnded) return;
  event.preventDefault();
  sessionEnded(form);
});

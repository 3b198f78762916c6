// guard.js — nothing typed is lost by leaving, and one click sends once.
//
// form[data-guard]   warns when the page is left with changes that are neither sent nor saved, and is sent only to a
//                    server that answers: the browser's own error page would take the place of this one, with its text
// form               waits where the network is away
// form[method=post]  is sent once; its buttons rest until the answer comes (the server has its own token as well).
//                    A text that is typed into it warns too, also before another button replaces the page in place
// button[data-takes] names the only text fields of its form that it saves; a text in the others warns

import { typedBefore } from "./typing.js";

const REST_MS = 15000; // an answer that is a download leaves this page open: its buttons must come back
export const PATIENCE_MS = 10000; // a line that is cut somewhere on the way says nothing
const UNSENT = "サーバーに接続できませんでした。入力した内容は残っています。";
const WOULD_BE_LOST = "この画面に、保存していない入力があります。続けると、その入力は画面から消えます。続けますか。";
const TEXT_BOX = "textarea[name]:not([hidden]), input[name]:is(:not([type]), [type=text], [type=number], [type=email])";
const SECRET = "[type=password], [autocomplete=one-time-code]";
const unsaved = new Set();
const answered = new WeakSet(); // forms for which the server has just been asked
const underWay = new WeakMap(); // form -> what has to reach the server before it

export const markSaved = (form) => unsaved.delete(form);
export const sendAfter = (form, request) => underWay.set(form, request);

// Signing in again, in another tab, changes the token; the one that was drawn with the page would be refused.
export const refreshToken = (form) => {
  const cookie = document.cookie.match(/(?:^|; )(?:__Host-)?csrftoken=([^;]+)/);
  const field = form.elements.csrfmiddlewaretoken;
  if (cookie && field) field.value = cookie[1];
};

// Not form.method, which a field named "method" would hide.
const isPosted = (form) => form.getAttribute("method")?.toLowerCase() === "post";
export const isWorthKeeping = (form) => isPosted(form) && !form.querySelector(SECRET);

const holdsText = (form, except = []) => {
  const isRefused = form.matches(".is-error, :has(.is-error)");
  const boxes = [...form.elements].filter((one) => one.matches(TEXT_BOX) && !except.includes(one.name));
  // Beside a button that takes only some fields, a short one may just hold the day that was offered.
  const cameBack = (box) => isRefused && (!except.length || box.matches("textarea"));
  return boxes.some((box) => box.value.trim() && (cameBack(box) || box.value !== box.defaultValue));
};

export const leavesText = ({ target, submitter }) =>
  Boolean(submitter?.hasAttribute("data-takes")) && holdsText(target, submitter.dataset.takes.split(" "));

const formsToLose = () =>
  [...unsaved].filter((form) => form.isConnected && (form.hasAttribute("data-guard") || holdsText(form)));

document.addEventListener("input", ({ target }) => {
  const { form } = target;
  if (form && (form.hasAttribute("data-guard") || (target.matches(TEXT_BOX) && isWorthKeeping(form)))) unsaved.add(form);
});

// A form that came back with mistakes holds text that is nowhere else; so does one that was typed into before this ran.
for (const form of [...document.forms].filter((one) => one.hasAttribute("data-guard") || isWorthKeeping(one))) {
  if (form.matches(".is-error, :has(.is-error)") || typedBefore(form)) unsaved.add(form);
}

window.addEventListener("beforeunload", (event) => {
  if (!formsToLose().length) return;
  event.preventDefault();
  // Whoever stays has sent nothing: the pressed button must work again, and its own form is still unsaved.
  for (const form of document.querySelectorAll("form[data-sending]:not([data-sign-out])")) {
    wake(form);
    if (holdsText(form)) unsaved.add(form);
  }
});

document.addEventListener("htmx:confirm", (event) => {
  const { elt, target, verb } = event.detail;
  const own = elt.form ?? elt.closest("form");
  const isLost = (form) => form !== own && target?.contains(form) && holdsText(form);
  if (verb === "post" && formsToLose().some(isLost) && !confirm(WOULD_BE_LOST)) event.preventDefault();
});

const buttonsOf = (form) => [...form.elements].filter((element) => element.type === "submit");

const rest = (form) => {
  form.dataset.sending = "yes";
  for (const button of buttonsOf(form)) button.setAttribute("aria-disabled", "true");
};

const wake = (form) => {
  delete form.dataset.sending;
  for (const button of buttonsOf(form)) button.removeAttribute("aria-disabled");
};

// Before everyone else, htmx included: a form that is on its way is not sent again.
window.addEventListener(
  "submit",
  (event) => {
    if (!event.target.dataset.sending) return;
    event.preventDefault();
    event.stopImmediatePropagation();
  },
  { capture: true },
);

const serverAnswers = () =>
  fetch("/health/live", { signal: AbortSignal.timeout(PATIENCE_MS) }).then(
    ({ status }) => status < 500,
    () => false,
  );

// After everyone else, who may have stopped the sending (htmx sends by itself and is watched below): first the question
// whether anybody is there, then the form itself.
window.addEventListener("submit", async (event) => {
  const { target: form, submitter } = event;
  const isSafe = answered.has(form) || (navigator.onLine && !form.hasAttribute("data-guard"));
  if (event.defaultPrevented || isSafe) return;
  event.preventDefault();
  document.querySelector("[data-unsent]")?.remove();
  rest(form);
  const [isThere] = await Promise.all([serverAnswers(), underWay.get(form)]);
  wake(form);
  if (isThere) {
    refreshToken(form);
    answered.add(form);
    form.requestSubmit(submitter);
    answered.delete(form);
    return;
  }
  // autosave.js has a line of its own for it.
  if (!form.dispatchEvent(new CustomEvent("unsent", { bubbles: true, cancelable: true, detail: UNSENT }))) return;
  const said = `<p class="pb warnline" role="alert" data-unsent>${UNSENT}</p>`;
  if (form.closest("main")) form.insertAdjacentHTML("beforeend", said);
  else document.querySelector("main").insertAdjacentHTML("afterbegin", said); // the bar above has no room for it
  document.querySelector("[data-unsent]").scrollIntoView({ block: "nearest" }); // the button may stand far from it
});

window.addEventListener("submit", (event) => {
  const form = event.target;
  if (!isPosted(form) || event.defaultPrevented) return;
  rest(form);
  if (!leavesText(event)) unsaved.delete(form);
  setTimeout(wake, REST_MS, form);
});

document.addEventListener("htmx:beforeRequest", (event) => {
  if (event.target instanceof HTMLFormElement) rest(event.target);
});

document.addEventListener("htmx:afterRequest", (event) => {
  const form = event.target;
  if (!(form instanceof HTMLFormElement)) return;
  wake(form);
  if (event.detail.successful) unsaved.delete(form);
});

// The browser's "back" may bring the page back as it was left, with its buttons at rest.
window.addEventListener("pageshow", () => document.querySelectorAll("form[data-sending]").forEach(wake));

// After signing out (form[data-sign-out]) it brings back an empty page, which asks the server anew.
window.addEventListener("pagehide", () => {
  if (document.querySelector("form[data-sign-out][data-sending]")) document.body.replaceChildren();
});
window.addEventListener("pageshow", () => document.body.childElementCount || location.reload());

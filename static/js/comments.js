// comments.js — a reviewer clicks a field of the official sheet and comments on it there.
//
//   [data-comment-url]        around a sheet; with &box=x it answers the form for the sheet's field x
//   a[data-comment-link]      in a sheet's margin: the same for one cell
//   dialog#comment-dialog     takes that form
//   [data-returning]          the form of a 差戻し: the comment leads back to it, with the reason typed so far
import { markSaved } from "./guard.js";
import { element } from "./saving.js";

const dialog = document.querySelector("#comment-dialog");

const fetchForm = async (url) => {
  const response = await fetch(url, { headers: { "HX-Request": "true" }, redirect: "manual" });
  return response.status === 200 ? response.text() : "";
};

document.addEventListener("click", async (event) => {
  const { target } = event;
  if (target.closest("[data-close]")) {
    dialog.close();
    dialog.replaceChildren(); // a cancelled text must not hold up leaving the page
    return;
  }
  const box = target.closest("[data-comment-url] .sheet [data-field]");
  const link = target.closest("[data-comment-link]");
  if (!link && (!box || !getSelection().isCollapsed)) return;
  event.preventDefault();
  const page = link?.href ?? box.closest("[data-comment-url]").dataset.commentUrl;
  const form = await fetchForm(link ? page : `${page}&box=${encodeURIComponent(box.dataset.field)}`).catch(() => "");
  if (!form) {
    location.assign(page); // the page with all fields, or the reason why there is none
    return;
  }
  dialog.innerHTML = form;
  dialog.showModal();
});

dialog.addEventListener("submit", ({ target: form, submitter }) => {
  const returning = document.querySelector("form[data-returning]");
  if (!returning) return;
  submitter.value = "return";
  if (!form.elements.typed_reason) form.append(element("input", "", { type: "hidden", name: "typed_reason" }));
  form.elements.typed_reason.value = returning.elements.reason.value;
  markSaved(returning);
});

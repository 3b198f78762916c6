// aids.js — the checks beside an editor's fields follow what is typed.
//
//   form[data-aids-url]    answers with the [data-aid] elements for the buffered input; asked after each autosave
//   form[data-aids-due]    the page came without some of them: asked at once

const PAUSE_MS = 400;
const form = document.querySelector("form[data-aids-url]");
const drawn = new Map([...document.querySelectorAll("[data-aid]")].map((place) => [place.id, place.innerHTML]));
let timer, latest;

// What has not changed is left alone, with its focus.
const draw = (fresh) => {
  const place = document.getElementById(fresh.id);
  if (!place || drawn.get(fresh.id) === fresh.innerHTML) return;
  drawn.set(fresh.id, fresh.innerHTML);
  const [isOpen, hadFocus] = [place.querySelector("details")?.open, place.contains(document.activeElement)];
  place.replaceChildren(...fresh.childNodes);
  if (isOpen) place.querySelector("details")?.setAttribute("open", "");
  if (hadFocus) place.querySelector("summary, a")?.focus();
};

const refresh = async () => {
  latest?.abort();
  latest = new AbortController();
  try {
    const answer = await fetch(form.dataset.aidsUrl, { signal: latest.signal, redirect: "manual" });
    if (!answer.ok) return;
    const page = new DOMParser().parseFromString(await answer.text(), "text/html");
    page.querySelectorAll("[data-aid]").forEach(draw);
  } catch {
    // The aids stay as they are; autosave.js says when the server is away.
  }
};

form?.addEventListener("autosaved", () => {
  clearTimeout(timer);
  timer = setTimeout(refresh, PAUSE_MS);
});
form?.addEventListener("submit", () => clearTimeout(timer));
if (form?.hasAttribute("data-aids-due")) refresh();

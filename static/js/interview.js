// interview.js — on the page of questions, an answer opens the questions that it calls for.
//
//   data-opens        FIELD=PATTERN, for each answer that calls for the element. A field that the page lacks is skipped
//   #registered       what the chosen 業務 has registered; it is fetched again for another
//   data-created      on a page that creates a draft: the page of the last one that this session has created
//   data-fills        a button that puts its value into that field; with data-adds, after what stands there

const form = document.getElementById("questions");

// After Back the browser has forgotten the texts. The draft that this page has created holds them.
const { created } = form.dataset;
if (created && history.state?.wasSent && history.state.created !== created) location.replace(created);
form.addEventListener("submit", () => history.replaceState({ wasSent: true, created }, ""));

const openCalled = () => {
  const given = new FormData(form);
  for (const part of form.querySelectorAll("[data-opens]")) {
    const causes = part.dataset.opens.split(" ").map((cause) => cause.split("="));
    const present = causes.filter(([name]) => form.elements[name]);
    const holds = ([name, pattern]) => given.getAll(name).some((value) => value.match(pattern));
    part.hidden = !(present.length && present.every(holds)) && !part.querySelector(".is-error");
  }
};
form.addEventListener("input", openCalled);
window.addEventListener("pageshow", openCalled);
openCalled();

// A help line that went away with the focus would move the next field from under the pointer.
form.addEventListener("focusin", ({ target }) => target.closest(".is-answered")?.classList.remove("is-answered"));

form.addEventListener("input", async ({ target }) => {
  if (target.name !== "activity" || !form.querySelector("#registered")) return;
  const url = new URL(form.action);
  url.searchParams.set("activity", target.value);
  const answer = await fetch(url).catch(() => null);
  if (!answer?.ok) return;
  const page = new DOMParser().parseFromString(await answer.text(), "text/html");
  const part = page.getElementById("registered");
  if (part && url.searchParams.get("activity") === target.value) form.querySelector("#registered").replaceWith(part);
});

form.addEventListener("click", ({ target }) => {
  const field = form.elements[target.dataset.fills];
  if (!field) return;
  const kept = "adds" in target.dataset ? field.value.split("、").filter(Boolean) : [];
  field.value = [...new Set([...kept, target.value])].join("、");
  field.dispatchEvent(new Event("input", { bubbles: true }));
});

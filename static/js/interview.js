// interview.js — the sentences beside the questions follow the choices.

const form = document.getElementById("questions");

form.addEventListener("input", () => {
  const given = new FormData(form);
  for (const line of document.querySelectorAll("[data-question]")) {
    line.hidden = !given.getAll(line.dataset.question).includes(line.dataset.choice);
  }
});

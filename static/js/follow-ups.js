// follow-ups.js — shows a question while a field that it follows differs from what the page came with.

const servedValue = (field) =>
  field instanceof HTMLSelectElement ? (field.querySelector("[selected]")?.value ?? "") : field.defaultValue;

const applies = (form, condition) => {
  const [name, value] = condition.split("=");
  const field = form.elements[name];
  if (!field || field.value.trim() === servedValue(field).trim()) return false;
  return value === undefined || field.value === value;
};

document.addEventListener("input", ({ target }) => {
  for (const question of target.form?.querySelectorAll("[data-follows]") ?? [])
    question.hidden = !question.dataset.follows.split(" ").some((condition) => applies(target.form, condition));
});

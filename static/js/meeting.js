// meeting.js — on the day of a meeting, the form of the result names the items that are ticked in the agenda.

const heading = document.querySelector("[data-chosen-items]");
const boxes = [...document.querySelectorAll('input[name="items"]')];

function nameItems() {
  const ticked = boxes.filter((box) => box.checked);
  const numbers = ticked.map((box) => box.dataset.number);
  const together = numbers.length > 1 ? "（一括）" : "";
  heading.textContent = numbers.length ? `：${numbers.join("・")}${together}` : "";
}

// A conditional result needs its conditions, which lie in the fold.
function unfoldConditions({ target }) {
  if (target.name === "result" && target.value === "conditional") target.form.querySelector("details").open = true;
}

if (heading) {
  heading.closest("form").addEventListener("change", unfoldConditions);
  for (const box of boxes) box.addEventListener("change", nameItems);
  nameItems();
}

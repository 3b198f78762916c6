// offers.js — button[data-offer] copies its text into the field that data-into names. Without scripts the server does.

document.addEventListener("click", (event) => {
  const button = event.target instanceof Element ? event.target.closest("button[data-offer]") : null;
  if (!button) return;
  event.preventDefault();
  const field = document.getElementById(button.dataset.into);
  field.value = button.dataset.offer;
  for (const type of ["input", "change"]) field.dispatchEvent(new Event(type, { bubbles: true }));
  button.closest("details").open = false;
  field.focus();
});

// double-click.js — the second click of a double click never takes the step that the first has brought onto the page.

const STEP_BUTTONS = ".steps .btn, button.btn-p, button.btn-d";
let firstClicked = null;

window.addEventListener(
  "click",
  (event) => {
    const button = event.target.closest?.(STEP_BUTTONS);
    if (event.detail <= 1) {
      firstClicked = button;
    } else if (button && button !== firstClicked) {
      event.preventDefault();
      event.stopImmediatePropagation();
    }
  },
  { capture: true },
);

// copy.js — button[data-copy] copies the field that it names. It stays hidden without scripts.

for (const button of document.querySelectorAll("button[data-copy]")) {
  const field = document.getElementById(button.dataset.copy);
  const status = button.parentElement.querySelector("[role=status]");
  button.hidden = false;
  button.addEventListener("click", async () => {
    try {
      await navigator.clipboard.writeText(field.value);
      status.textContent = "コピー済";
    } catch {
      // There is no clipboard over plain HTTP, or the browser refuses it.
      field.focus();
      field.select();
      status.textContent = "Ctrl+Cでコピーしてください";
    }
  });
}

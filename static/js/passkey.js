// passkey.js — a button that has the browser make or show a passkey, and sends its answer with the form it stands in.
//
//   data-passkey="create" | "get"   what the browser is asked for
//   data-options="id"               the element with the server's question (JSON)
//   [data-passkey-said]             in the same form: takes what went wrong
//
// The form has a hidden field "credential". window.webauthnJSON comes with django-allauth.
const FAILED = "パスキーを確認できませんでした。操作が中止されたか、この端末で使用できるパスキーがありません。もう一度操作してください。";

const ask = async (button) => {
  const question = JSON.parse(document.getElementById(button.dataset.options).textContent);
  const said = button.form.querySelector("[data-passkey-said]");
  said.textContent = "";
  try {
    const answer = await window.webauthnJSON[button.dataset.passkey](question.creation_options ?? question.request_options);
    button.form.elements.credential.value = JSON.stringify(answer);
    button.form.submit();
  } catch {
    said.textContent = FAILED;
  }
};

for (const button of document.querySelectorAll("[data-passkey]")) {
  button.hidden = false;
  button.addEventListener("click", () => ask(button));
}

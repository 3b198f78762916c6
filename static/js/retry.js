// retry.js — a part of the page that htmx could not fetch says so, and is asked for again until it comes.

const RETRY_MS = 5000;
const UNREACHED = "サーバーに接続できないため、表示を更新できません。再接続しています。";
const SESSION_ENDED = "ログインの期限が切れたため、表示を更新できません。ページを再読込みしてください。";
const FAILED = "表示を更新できませんでした。ページを再読込みしてください。";
const UNSENT = "送信を完了できませんでした。入力した内容は残っています。接続とログインを確認して、もう一度押してください。";
const PASSING = [0, 429, 502, 503, 504]; // 0: no answer at all
const failed = new Map(); // element -> { note, timer }

const fail = ({ target, detail: { xhr, requestConfig } }) => {
  const writes = requestConfig.verb !== "get"; // what writes is sent again only by a person
  if (writes && !target.matches("form[data-inline]")) return;
  const known = failed.get(target) ?? { note: document.createElement("p") };
  const passes = !writes && PASSING.includes(xhr.status);
  const words = writes ? UNSENT : passes ? UNREACHED : xhr.status === 401 ? SESSION_ENDED : FAILED;
  // Not written again with each try: a screen reader would say it every time.
  if (known.note.textContent !== words) {
    Object.assign(known.note, { className: "note note-warn note-top", role: "alert", textContent: words });
    document.querySelector("main").prepend(known.note);
  }
  clearTimeout(known.timer);
  if (passes) known.timer = setTimeout(() => window.htmx.ajax("get", requestConfig.path, { source: target }), RETRY_MS);
  failed.set(target, known);
};

for (const name of ["sendError", "timeout", "responseError"]) document.addEventListener(`htmx:${name}`, fail);

// Before the answer takes the element's place.
document.addEventListener("htmx:beforeOnLoad", ({ target, detail: { xhr } }) => {
  const known = failed.get(target);
  if (!known || xhr.status >= 400) return;
  clearTimeout(known.timer);
  known.note.remove();
  failed.delete(target);
});

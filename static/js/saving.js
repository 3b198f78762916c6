// saving.js — what the two ways of keeping a draft (autosave.js, buffer.js) say alike.

export const NOT_SAVED = "一時保存できていません。再接続しています。";
export const RETRY_MS = 5000;
// The ward's time, whatever the machine is set to: the page shows times of the server beside it.
const CLOCK = { timeZone: "Asia/Tokyo", hour: "numeric", minute: "2-digit", hourCycle: "h23" };

// Never 「保存しました」: that is said only of what the case holds.
export const savedNow = () =>
  `未保存の入力があります（${new Date().toLocaleTimeString("ja-JP", CLOCK).replace(":", "時")}分に一時保存）`;

export const element = (tag, text, attributes) => Object.assign(document.createElement(tag), { textContent: text, ...attributes });

// menu.js — a menu (details[data-menu]) closes on Escape, on a click elsewhere and once something was chosen.

const close = (menu) => menu.removeAttribute("open");
const open = () => document.querySelectorAll("details[data-menu][open]");

document.addEventListener("keydown", (event) => {
  if (event.key !== "Escape") return;
  for (const menu of open()) {
    close(menu);
    menu.querySelector("summary").focus();
  }
});

document.addEventListener("click", (event) => {
  const path = event.composedPath(); // a button in the menu may have been replaced by now
  for (const menu of open()) if (!path.includes(menu) || event.target.closest("a")) close(menu);
});

// In a low window the main menu scrolls: where one is stands in sight. Not by scrollIntoView, which moves where Tab begins.
const here = document.querySelector(".nav [aria-current=page]");
const nav = here?.closest(".nav");
if (nav && here.offsetTop + here.offsetHeight > nav.clientHeight) nav.scrollTop = here.offsetTop - nav.clientHeight / 2;

// 本文へ leaves the address alone: a form would take "#main" along, and the summary of its mistakes would not get the focus.
document.querySelector(".skip").addEventListener("click", (event) => {
  event.preventDefault();
  document.querySelector("main").focus({ preventScroll: true });
});

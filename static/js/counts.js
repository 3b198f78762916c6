// counts.js — puts the number of my tasks into the menu. It is fetched, so no page waits for it.

const menu = document.querySelector("[data-counts]");

function show({ home }) {
  if (!home) return;
  const count = menu.querySelector(".n");
  count.textContent = home;
  count.parentElement.title += `（要対応 ${home}件）`;
}

// A redirect leads to a sign-in page; then, as without a server, the menu stays without the number.
if (menu) {
  fetch(menu.dataset.counts, { redirect: "manual", priority: "low" })
    .then((response) => (response.ok ? response.json() : {}))
    .then(show, () => {});
}

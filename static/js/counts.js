// counts.js — puts the numbers of what waits into the menu and its tabs. They are fetched, so no page waits for them.

const url = document.querySelector("[data-counts]")?.dataset.counts;

function show(counts) {
  for (const link of document.querySelectorAll("a[data-pages]")) {
    const count = link.dataset.pages.split(" ").reduce((sum, page) => sum + (counts[page] ?? 0), 0);
    if (!count) continue;
    link.querySelector(".n").textContent = count;
    link.title += `（要対応 ${count}件）`;
  }
}

// A redirect leads to a sign-in page; then, as without a server, the menu stays without numbers.
if (url) {
  fetch(url, { redirect: "manual", priority: "low" })
    .then((response) => (response.ok ? response.json() : {}))
    .then(show, () => {});
}

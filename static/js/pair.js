// pair.js — the enlarged original and its copy show the same part of the page.

let follower = null; // its scroll event is our own doing; answering it would stop a smooth scroll of the other

const follow = ({ target }) => {
  if (!target.matches?.(".rd-pane")) return;
  const other = [...target.closest(".rd-pair").querySelectorAll(".rd-pane")].find((pane) => pane !== target);
  const isEcho = target === follower;
  follower = null;
  if (isEcho || (other.scrollLeft === target.scrollLeft && other.scrollTop === target.scrollTop)) return;
  follower = other;
  other.scrollTo(target.scrollLeft, target.scrollTop);
};

document.addEventListener("scroll", follow, true);

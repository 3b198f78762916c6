// keeper.js — one axe for all windows of a profile (profiles.py); `axe` is put before this text (serving.py).

// Contrast is two thirds of axe's time, and most texts are painted alike. A text passes without being reckoned again
// when one has passed that had the same paint, on the same paint of all that lies around and beneath it.
const PAINT = [
  "color", "background-color", "background-image", "opacity", "mix-blend-mode", "position", "z-index",
  "font-size", "font-weight", "text-shadow", "-webkit-text-fill-color", "-webkit-text-stroke",
];
const numbers = new Map(); // paint in words -> its number
const paints = new WeakMap(); // axe's own node, made anew for each run -> that number
const passed = new Set();

const paintOf = (node) => {
  if (!node) return 0;
  if (!paints.has(node)) {
    const words = [paintOf(node.parent), ...PAINT.map((name) => node.getComputedStylePropertyValue(name))].join();
    if (!numbers.has(words)) numbers.set(words, numbers.size + 1);
    paints.set(node, numbers.get(words));
  }
  return paints.get(node);
};

const contrast = axe._audit.checks["color-contrast"];
const reckon = contrast.evaluate;
contrast.evaluate = function (element, options, node, ...more) {
  const { getTextElementStack, isVisibleOnScreen } = axe.commons.dom;
  if (!isVisibleOnScreen(element)) return reckon.call(this, element, options, node, ...more);
  const lines = getTextElementStack(element).map((stack) => stack.map((one) => paintOf(axe.utils.getNodeFromTree(one))));
  const look = [paintOf(node), ...new Set(lines.map(String))].join(";");
  const result = passed.has(look) || reckon.call(this, element, options, node, ...more);
  if (result === true) passed.add(look);
  return result;
};

// It refuses a second run during the first, which may be of a page that has gone on meanwhile.
let last = Promise.resolve();
self.runAxe = (root, options) => (last = last.catch(() => {}).then(() => axe.run(root, options)));

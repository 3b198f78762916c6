// copy-cost.js — makes the proposed cost of copies follow the numbers that are typed. The server computes it too.

const NUMBERS = ["sheets", "colour_sheets", "discs"];

const numberIn = (field) => Number(field.value.normalize("NFKC").replaceAll(",", ""));

const relabel = (form, text) => {
  const label = form.querySelector("[name=payment]")?.closest(".field").querySelector("legend, label");
  const words = [...(label?.childNodes ?? [])].find((node) => node.textContent.trim().startsWith("費用"));
  if (words) words.textContent = `${text} `;
};

document.addEventListener("input", ({ target }) => {
  const { form } = target;
  const { fee, priced, postage } = form?.elements ?? {};
  if (!fee?.dataset.prices || ![...NUMBERS, "fee"].includes(target.name)) return;
  const [sheets, colour, discs] = NUMBERS.map((name) => numberIn(form.elements[name]));
  if (target !== fee && numberIn(fee) === numberIn(priced) + numberIn(postage)) {
    const prices = fee.dataset.prices.split(",").map((price) => Number.parseInt(price, 10));
    const costs = [sheets - colour, colour, discs].map((number, place) => (number === 0 ? 0 : number * prices[place]));
    if (costs.every((cost) => cost >= 0)) {
      priced.value = costs.reduce((sum, cost) => sum + cost);
      fee.value = numberIn(priced) + numberIn(postage);
    }
  }
  const owed = numberIn(fee) - Number(fee.dataset.credit);
  relabel(form, owed > 0 ? `費用 ${owed.toLocaleString("ja-JP")}円` : "費用");
});

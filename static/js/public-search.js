// Narrows a list of the exported public site, as nerima_privacy/public/searching.py does on the server.
// A classic script, because a module does not load from a folder that is opened without a server.
(() => {
  const form = document.getElementById("narrowing");
  const status = document.getElementById("narrowed");
  const { synonyms, foldings, topics } = JSON.parse(document.getElementById("vocabulary").textContent);
  const rows = [...document.querySelectorAll("[data-words]")];
  const selects = [...form.querySelectorAll("select")];

  function phrasesOf(text) {
    const folded = [...text.normalize("NFKC").toLowerCase()].map((one) => foldings[one] ?? one).join("");
    return folded.match(/[\p{L}\p{N}_-]+/gu) ?? [];
  }

  // The phrase, then the phrase with its longest everyday word replaced by each official one.
  function readingsOf(phrase) {
    const [word] = Object.keys(synonyms).filter((one) => phrase.includes(one)).sort((a, b) => b.length - a.length);
    return [phrase, ...(synonyms[word] ?? []).map((official) => phrase.replaceAll(word, official))];
  }

  function holds(row, wanted) {
    const leads = (row.dataset.leads ?? "").split(" ").filter(Boolean);
    if (wanted.flat().some((reading) => leads.some((lead) => reading.includes(lead)))) return true;
    const has = (reading) => reading.split(" ").every((run) => row.dataset.words.includes(run));
    return wanted.every((readings) => readings.some(has));
  }

  // For each kind of page that the search names (漏えい), what else those pages must hold.
  function otherWordsOf(text) {
    const folded = phrasesOf(text).join(" ");
    const byKind = new Map();
    for (const [kind, { names, dropped }] of Object.entries(topics)) {
      if (!new RegExp(names).test(folded)) continue;
      byKind.set(kind, phrasesOf(folded.replace(new RegExp(dropped, "g"), " ")).map(readingsOf));
    }
    return byKind;
  }

  function isIn(row, select) {
    return !select.value || row.dataset[select.name].split("、").includes(select.value)
      || row.dataset[select.name] === select.value;
  }

  function narrow() {
    const wanted = phrasesOf(form.elements.q.value.replace(/の(?=議事|会議)/g, " ")).map(readingsOf);
    const otherWords = otherWordsOf(form.elements.q.value);
    for (const row of rows) {
      const isFound = holds(row, otherWords.get(row.dataset.kind) ?? wanted);
      row.hidden = !(isFound && selects.every((select) => isIn(row, select)));
    }
    for (const group of document.querySelectorAll("[data-group]")) {
      group.hidden = !group.querySelector("[data-words]:not([hidden])");
    }
    const count = rows.filter((row) => !row.hidden).length;
    if (!wanted.length && selects.every((select) => !select.value)) status.textContent = "";
    else if (!count) status.textContent = "該当する記載はありません。別の言葉や短い言葉で検索してください。";
    else status.textContent = `${count.toLocaleString("ja")}件が該当します。`;
  }

  form.addEventListener("input", narrow);
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    narrow();
    // So that the results are there again on returning from an entry.
    history.replaceState(null, "", `?${new URLSearchParams(new FormData(form))}`);
  });
  const asked = new URLSearchParams(location.search);
  for (const field of [form.elements.q, ...selects]) field.value = asked.get(field.name) ?? "";
  form.hidden = false;
  narrow();
})();

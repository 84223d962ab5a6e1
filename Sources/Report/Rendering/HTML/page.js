// The page is readable without this script, which adds its filters and opens folded parts.
(function () {
  const all = (selector) => Array.from(document.querySelectorAll(selector));
  const value = (id) => document.getElementById(id).value;
  const has = (element, text) => element.textContent.toLowerCase().includes(text.toLowerCase());

  function addFilter(box, items, countID, isShown) {
    if (!box) return;
    function apply() {
      for (const item of items) item.hidden = !isShown(item);
      const shown = items.filter((item) => !item.hidden);
      document.getElementById(countID).textContent = shown.length + ' of ' + items.length;
    }
    box.hidden = false;
    box.addEventListener('input', apply, true);
    apply();
  }

  function openTarget() {
    const target = location.hash && document.getElementById(location.hash.slice(1));
    if (!target) return;
    const finding = target.closest('.finding') || target;
    finding.hidden = false;
    const inner = finding.querySelector('details');
    if (inner) inner.open = true;
    for (let outer = target.closest('details'); outer; outer = outer.parentElement.closest('details')) {
      outer.open = true;
    }
    target.scrollIntoView();
  }

  addFilter(document.querySelector('.searching'), all('.finding'), 'found', (finding) =>
    value('search').split(' ').every((word) => has(finding, word)));
  addFilter(document.querySelector('.line-filter'), all('.rows>div'), 'line-count', (row) =>
    ['', row.querySelector('b').textContent].includes(value('line-service')) &&
    Number(row.dataset.level) >= Number(value('line-level')) && has(row, value('line-text')));

  window.addEventListener('hashchange', openTarget);
  document.querySelector('nav').addEventListener('click', () => setTimeout(openTarget));
  window.addEventListener('beforeprint', () => {
    for (const details of all('details')) details.open = true;
  });
  openTarget();
})();

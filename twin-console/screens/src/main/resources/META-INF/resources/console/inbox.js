// Roving tabindex: the inbox list is one tab stop, and arrow keys move within it.
(() => {
  const CONTROLS = 'a, input';

  function rove(list, row) {
    for (const control of list.querySelectorAll(CONTROLS)) control.tabIndex = row.contains(control) ? 0 : -1;
  }

  document.addEventListener('focusin', ({ target }) => {
    const row = target.closest('.task-list > li');
    if (row) rove(row.parentElement, row);
  });

  document.addEventListener('keydown', (event) => {
    const row = event.target.closest?.('.task-list > li');
    if (!row || event.ctrlKey || event.altKey || event.metaKey || event.shiftKey) return;
    const [to, control] =
      {
        ArrowDown: [row.nextElementSibling, event.target.localName],
        ArrowUp: [row.previousElementSibling, event.target.localName],
        Home: [row.parentElement.firstElementChild, event.target.localName],
        End: [row.parentElement.lastElementChild, event.target.localName],
        ArrowLeft: [row, 'input'],
        ArrowRight: [row, 'a'],
      }[event.key] ?? [];
    if (!control) return;
    event.preventDefault();
    (to?.querySelector(`${control}:not(:disabled)`) ?? to?.querySelector('a'))?.focus();
  });

  function settle() {
    const list = document.querySelector('.task-list');
    if (list?.querySelector('a:not([tabindex])')) {
      rove(list, list.querySelector('[aria-current]')?.closest('li') ?? list.firstElementChild);
    }
  }

  new MutationObserver(settle).observe(document.body, { childList: true, subtree: true });
  settle();
})();

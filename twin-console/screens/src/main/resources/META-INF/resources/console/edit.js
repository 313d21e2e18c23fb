// Client-side helpers for the draft editor screen.
(() => {
  window.addEventListener('beforeunload', (event) => {
    if (!document.querySelector(".edit-desk :is([data-unsent], [data-state='unsaved'])")) return;
    document.querySelectorAll('.file-editor > *').forEach((editor) => editor.flush?.());
    event.preventDefault();
  });

  document.addEventListener('click', ({ target }) => {
    const button = target.closest('#whole-window');
    button?.setAttribute('aria-pressed', button.getAttribute('aria-pressed') !== 'true');
    if (!target.closest('.edit-menu')) document.querySelector('.edit-menu[open]')?.removeAttribute('open');
  });

  document.addEventListener('keydown', (event) => {
    if (!document.querySelector('.edit-desk')) return;
    if (event.key === 'Escape') {
      const menu = event.target.closest('.edit-menu[open]');
      menu?.removeAttribute('open');
      menu?.querySelector('summary').focus();
    } else if (event.key === 's' && (event.ctrlKey || event.metaKey)) {
      event.preventDefault();
      document.querySelectorAll('.file-editor > *').forEach((editor) => editor.flush?.());
    }
  });
})();

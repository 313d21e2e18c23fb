// Opens a form's links to the portal in a new tab. The console's router has no such pages, and the form stays as it is.
document.addEventListener(
  'click',
  ({ target }) => {
    const link = target.closest?.('.fjs-form-field-text a');
    if (link && /^(services|track|check|transparency)([/?]|$)/.test(link.getAttribute('href'))) {
      link.target = '_blank';
      link.toggleAttribute('router-ignore', true);
    }
  },
  { capture: true },
);

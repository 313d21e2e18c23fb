// Removes the separators from an amount such as 500,000 and a mobile number such as 139 0991 2345, when the user
// leaves a field. The engine checks values as they are sent, so the user sees what will be stored.
(() => {
  const GROUPED = /^(-?[1-9]\d{0,2}(,\d{3})+(\.\d+)?|1\d{2}([ -]\d{4}){2})$/;
  document.addEventListener('change', ({ target }) => {
    if (target.matches?.(':is(.fjs-form-field-textfield, .fjs-form-field-number) input') && GROUPED.test(target.value)) {
      target.value = target.value.replace(/(\d)[, -]/g, '$1');
      target.dispatchEvent(new Event('input', { bubbles: true }));
    }
  }, true);
})();

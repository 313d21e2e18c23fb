// Adds a button to each text field with the property `fileHash`. It fills the field with the SHA-256 of a chosen file,
// which stays in the browser.
(() => {
  if (window.chanceryFileHash) return;

  async function fill(host, field, file, status) {
    let hash = '';
    try {
      const digest = await crypto.subtle.digest('SHA-256', await file.arrayBuffer());
      hash = [...new Uint8Array(digest)].map((byte) => byte.toString(16).padStart(2, '0')).join('');
      status.textContent = host.texts['hash-done'].replace('{0}', () => file.name);
    } catch {
      status.textContent = host.texts['hash-failed']; // the file is unreadable, or the page is not served over HTTPS
    }
    host.form._setState({ data: { ...host.form._getState().data, [field.key]: hash } });
  }

  function control(host, field) {
    const create = (tag, properties) => Object.assign(document.createElement(tag), properties);
    const status = create('p', { role: 'status' });
    const button = create('button', { type: 'button', textContent: host.texts['hash-choose'] });
    button.addEventListener('click', () => {
      const picker = create('input', { type: 'file' }); // outside the form, so that nothing can upload its file
      picker.addEventListener('change', () => fill(host, field, picker.files[0], status));
      picker.click();
    });
    const box = create('div', { className: 'file-hash' });
    box.append(button, status);
    return box;
  }

  function addControls(host) {
    for (const field of host.form ? host.fields().filter((one) => one.properties?.fileHash === 'true') : []) {
      const input = host.querySelector(`input[id$="-${CSS.escape(field.id)}"]:not([readonly])`);
      const box = input?.closest('.fjs-form-field');
      if (box && !box.querySelector('.file-hash')) box.append(control(host, field));
    }
  }

  const watched = new WeakSet();

  window.chanceryFileHash = (host) => {
    if (watched.has(host)) return;
    watched.add(host);
    new MutationObserver(() => addControls(host)).observe(host, { childList: true, subtree: true });
    addControls(host);
  };
})();

// The client side of FileControls. A control has `data-ready` once it is usable.

/** Shows the control's text `data-NAME`; an empty name clears it. */
function show(control, name, kind) {
  const status = control.querySelector('[role=status]');
  status.textContent = name ? control.dataset[name] : '';
  status.className = kind ? `notice notice-${kind}` : '';
}

/** Compares the SHA-256 of the chosen file with `data-hash`, without sending the file. */
export function checkFile(control) {
  const input = control.querySelector('input[type=file]');
  const check = async () => {
    const [file] = input.files;
    show(control, '');
    if (!file) return;
    let result;
    try {
      const digest = await crypto.subtle.digest('SHA-256', await file.arrayBuffer());
      const hex = [...new Uint8Array(digest)].map((byte) => byte.toString(16).padStart(2, '0')).join('');
      result = hex === control.dataset.hash.toLowerCase() ? 'same' : 'different';
    } catch {
      result = 'failed'; // the file is unreadable, or the page is not served over HTTPS
    }
    if (input.files[0] === file) show(control, result, result === 'same' ? 'done' : 'problem');
  };
  input.addEventListener('change', check);
  control.toggleAttribute('data-ready', true);
  check();
}

/** Posts the chosen file to `data-to`. The server shows the result. */
export function uploadCsv(control) {
  const input = control.querySelector('input[type=file]');
  let busy = false;
  input.accept = '.csv,text/csv';
  control.addEventListener('click', async ({ target }) => {
    const { action } = target.dataset;
    const [file] = input.files;
    if (!action || busy) return;
    if (!file || file.size > Number(control.dataset.limit)) {
      show(control, file ? 'large' : 'choose', 'problem');
      return;
    }
    busy = true;
    show(control, 'sending');
    const headers = {
      'Content-Type': 'text/csv',
      'X-Action': action,
      'X-Filename': encodeURIComponent(file.name),
      'X-Update': control.querySelector('input[type=checkbox]').checked,
    };
    const response = await fetch(control.dataset.to, { method: 'POST', headers, body: file }).catch(() => undefined);
    busy = false;
    if (response?.status === 204) show(control, '');
    else show(control, 'lost', 'problem');
  });
  control.toggleAttribute('data-ready', true);
}

// The portal loads this file as a script. The console calls the functions itself.
document.querySelectorAll('.portal [data-hash]').forEach(checkFile);

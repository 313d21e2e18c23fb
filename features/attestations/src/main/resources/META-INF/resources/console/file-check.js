// Hashes the chosen file in the browser, and submits only the hash. Without this script, the user enters the hash.
if (crypto.subtle) {
  const hash = document.getElementById('sha256');
  document.getElementById('file-chooser').hidden = false;
  hash.form.style.display = 'none';
  document.getElementById('sealed-file').addEventListener('change', async ({ target }) => {
    if (target.files.length > 0) {
      const digest = await crypto.subtle.digest('SHA-256', await target.files[0].arrayBuffer());
      hash.value = Array.from(new Uint8Array(digest), (byte) => byte.toString(16).padStart(2, '0')).join('');
      hash.form.submit();
    }
  });
}

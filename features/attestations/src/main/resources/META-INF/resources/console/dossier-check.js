// Sends the dossier, and only the hash of the other file. Shows the verdict from the page that the server answers with.
{
  const form = document.getElementById('dossier-check');
  const verdict = document.getElementById('verdict');
  const chosen = (id) => document.getElementById(id).files[0];
  let choices = 0;

  const problem = (text) =>
    Object.assign(document.createElement('div'), { className: 'notice notice-problem', role: 'alert', textContent: text });

  async function check(dossier, copy) {
    if (dossier.size > Number(form.dataset.maxBytes)) return [problem(form.dataset.tooLarge)];
    const headers = { 'Content-Type': 'application/octet-stream' };
    if (copy) {
      const digest = new Uint8Array(await crypto.subtle.digest('SHA-256', await copy.arrayBuffer()));
      headers['Chancery-File-Hash'] = Array.from(digest, (byte) => byte.toString(16).padStart(2, '0')).join('');
    }
    const page = await (await fetch(form.action, { method: 'POST', headers, body: dossier })).text();
    return [...new DOMParser().parseFromString(page, 'text/html').getElementById('verdict').children];
  }

  // A verdict must never stand beside files that it is not about.
  form.addEventListener('change', () => {
    choices++;
    verdict.replaceChildren();
  });

  form.addEventListener('submit', async (event) => {
    event.preventDefault();
    if (form.ariaBusy) return;
    form.ariaBusy = 'true';
    verdict.replaceChildren();
    const checked = choices;
    const content = await check(chosen('dossier'), chosen('copy')).catch(() => [problem(form.dataset.failed)]);
    form.ariaBusy = null;
    if (checked === choices) {
      verdict.replaceChildren(...content);
      verdict.focus();
    }
  });
}

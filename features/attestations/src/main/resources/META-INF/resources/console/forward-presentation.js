// Posts the answer that a wallet has put in this page's fragment, and removes it from the browser's history.
(() => {
  const form = document.getElementById('presentation');
  for (const [name, value] of new URLSearchParams(location.hash.slice(1))) {
    if (name === 'state' || name === 'vp_token') form.append(Object.assign(document.createElement('input'), { type: 'hidden', name, value }));
  }
  history.replaceState(null, '', location.pathname);
  form.submit();
})();

// Offers choices for form fields with a `lookup`, and copies the chosen entry into the fields of its `prefill`.
// An address field offers the `streets` of its `district`.
// FormLookupConnector answers the requests.
(() => {
  if (window.chanceryLookup) return;

  /** The lookup field that each form last asked about, and whether the user has changed it. */
  const requests = new WeakMap();

  const sourceOf = ({ properties }) => (properties?.lookup ?? properties?.streets)?.trim();

  /** Such a field fills itself in once the user has presented the credential, on another page. */
  const isCredential = (field) => sourceOf(field)?.startsWith('credential:');

  /** The start of the keys that a field can take. The user neither sees nor types it. */
  const scopeOf = (host, { properties }) => (properties.district ? `${host.form._getState().data[properties.district]}/` : '');

  function ask({ type, target: input }) {
    const host = input.closest?.('chancery-form');
    if (!host?.form || input.readOnly) return;
    const field = host.fields().find((one) => sourceOf(one) && new RegExp(`-${CSS.escape(one.id)}(_\\d+)*$`).test(input.id));
    if (!field) return;
    const earlier = requests.get(host);
    requests.set(host, { input, field, typed: type === 'input' || (earlier?.input === input && earlier.typed) });
    const detail = { source: sourceOf(field), text: scopeOf(host, field) + input.value };
    host.dispatchEvent(new CustomEvent('form-lookup', { detail }));
  }

  function offer(host, { input, field }, choices) {
    const list = host.querySelector(':scope > datalist') ?? host.appendChild(document.createElement('datalist'));
    list.id = `choices-${input.id}`;
    list.replaceChildren(...choices.map(({ key, description }) => new Option(description, key.slice(scopeOf(host, field).length))));
    input.setAttribute('list', list.id);
    input.autocomplete = 'off';
  }

  function prefill(host, field, columns) {
    const data = { ...host.form._getState().data };
    for (const mapping of field.properties.prefill.split(',')) {
      const [target, column = target] = mapping.split('=').map((name) => name.trim());
      data[target] = columns[column] ?? null;
    }
    host.form._setState({ data });
  }

  /** @param {string} answer JSON of {source, text, choices} */
  window.chanceryLookup = (host, answer) => {
    const { source, text, choices } = JSON.parse(answer);
    const request = requests.get(host);
    if (!host.form || !request || sourceOf(request.field) !== source) return;
    if (scopeOf(host, request.field) + request.input.value !== text) return;
    offer(host, request, choices);
    if (isCredential(request.field) && !text && choices.length) {
      host.form._setState({ data: { ...host.form._getState().data, [request.field.key]: choices[0].key } });
      if (request.field.properties.prefill) prefill(host, request.field, choices[0].columns);
    }
    const chosen = choices.find(({ key }) => key === text.trim());
    if (chosen && request.typed && request.field.properties.prefill) prefill(host, request.field, chosen.columns);
    request.typed = false;
  };

  document.addEventListener('focusin', ask);
  document.addEventListener('input', ask);

  function askForCredentials() {
    for (const host of document.querySelectorAll('chancery-form')) {
      const inputs = host.form ? host.fields().filter(isCredential).map(({ id }) => host.querySelector(`input[id$="-${CSS.escape(id)}"]`)) : [];
      const empty = inputs.find((input) => input && !input.value);
      if (empty && !document.hidden) ask({ target: empty });
    }
  }

  // A wallet on another device gives this page no sign that it has answered.
  setInterval(askForCredentials, 2000);
})();

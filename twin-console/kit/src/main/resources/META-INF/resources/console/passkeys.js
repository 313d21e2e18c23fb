// The client side of passkeys. Options and responses are JSON, with bytes in base64url (Web Authentication §5.1).
const bytes = (text) => Uint8Array.from(atob(text.replaceAll('-', '+').replaceAll('_', '/')), (c) => c.charCodeAt(0));

const text = (buffer) =>
  btoa(String.fromCharCode(...new Uint8Array(buffer)))
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replaceAll('=', '');

const answer = (credential, members) =>
  JSON.stringify({
    id: credential.id,
    rawId: credential.id,
    type: credential.type,
    clientExtensionResults: {},
    response: Object.fromEntries(members.map((member) => [member, text(credential.response[member])])),
  });

/** Asks the authenticator to create a passkey. */
export async function create(json) {
  const options = JSON.parse(json);
  const credential = await navigator.credentials.create({
    publicKey: {
      ...options,
      challenge: bytes(options.challenge),
      user: { ...options.user, id: bytes(options.user.id) },
      excludeCredentials: options.excludeCredentials.map((known) => ({ ...known, id: bytes(known.id) })),
    },
  });
  return answer(credential, ['clientDataJSON', 'attestationObject']);
}

/** Asks the authenticator for an assertion. */
export async function sign(json) {
  const options = JSON.parse(json);
  const allowCredentials = (options.allowCredentials ?? []).map((known) => ({ ...known, id: bytes(known.id) }));
  const credential = await navigator.credentials.get({
    publicKey: { ...options, challenge: bytes(options.challenge), allowCredentials },
  });
  return answer(credential, ['clientDataJSON', 'authenticatorData', 'signature', 'userHandle']);
}

/** Submits an assertion, which leaves the page. */
export async function signIn(json) {
  const value = await sign(json);
  const form = Object.assign(document.createElement('form'), { method: 'post', action: 'login/passkey' });
  form.append(Object.assign(document.createElement('input'), { type: 'hidden', name: 'answer', value }));
  document.body.append(form);
  form.submit();
}

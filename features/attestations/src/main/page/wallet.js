/* The elements of WalletView and PresentView. */
import encodeQR from 'qr';
import { CHECKER, collect, fetchJson, present, readClaims } from './credentials.js';
import { createWords, h, notice } from './dom.js';
import { split } from './frames.js';
import { listTrue, prove } from './predicates.js';
import { openStore } from './wallet-store.js';

const FRAME_MILLIS = 400;
const CHALLENGE = /^\d{8}$/;

/** Shows `data-text` as a QR code, or its `frames` in turn. */
class QrCode extends HTMLElement {
  connectedCallback() {
    const images = (this.frames ?? [this.dataset.text]).map((text) => encodeQR(text, 'svg', { ecc: 'low', border: 4 }));
    let shown = 0;
    const next = () => (this.innerHTML = images[shown++ % images.length]);
    next();
    if (images.length > 1) this.timer = setInterval(next, FRAME_MILLIS);
  }

  disconnectedCallback() {
    clearInterval(this.timer);
  }
}

/** Returns a verifier's request (OpenID4VP, response mode `fragment`), if it comes from one of the trusted addresses. */
function parseRequest(text, verifiers) {
  try {
    const request = Object.fromEntries(new URLSearchParams(text));
    const [query] = JSON.parse(request.dcql_query).credentials;
    const verifier = verifiers.find((url) => request.redirect_uri === `${url}/present`);
    if (!verifier || request.client_id !== `redirect_uri:${request.redirect_uri}`) return undefined;
    return { ...request, verifier, id: query.id, types: query.meta.vct_values, names: (query.claims ?? []).map(({ path }) => path[0]) };
  } catch {
    return undefined;
  }
}

class Wallet extends HTMLElement {
  async connectedCallback() {
    await Promise.resolve();
    const data = JSON.parse(this.dataset.content);
    this.words = createWords(data);
    this.store = openStore(data.owner);
    const { t } = this.words;
    const request = parseRequest(data.request, data.verifiers);
    if (!isSecureContext) return this.replaceChildren(notice('problem', t('wallet.insecure')));
    if (data.request && !request) return this.replaceChildren(notice('problem', t('wallet.request.unknown')));
    const documents = data.documents.filter(({ vct, valid }) => !request || (valid && request.types.includes(vct)));
    this.replaceChildren(
      h('p', { className: 'lead' }, request ? t('wallet.request', new URL(request.verifier).host) : t('wallet.lead')),
      ...(documents.length ? [] : [h('div', { className: 'empty' }, h('p', {}, t(request ? 'wallet.request.none' : 'wallet.empty')))]),
      ...(await Promise.all(documents.map((item) => this.createCard(item, request)))),
    );
  }

  async createCard(item, request) {
    const { t, title } = this.words;
    const heading = h('h2', { id: `card-${item.code}` }, title(item.vct));
    const area = h('div', { className: 'wallet-area', tabIndex: -1 });
    const actions = h('div', { className: 'wallet-actions' });
    const button = (key, action, primary) => {
      const element = h('button', { type: 'button', className: primary ? 'action primary' : 'action', onclick: () => this.run(area, action) }, t(key));
      element.setAttribute('aria-describedby', heading.id);
      return element;
    };
    const remove = button('wallet.remove', async () => {
      await this.store.remove(item.code);
      await this.store.remove(`predicates ${item.code}`);
      remove.hidden = true;
      return notice('done', t('wallet.removed'));
    });
    remove.hidden = Boolean(request) || !(await this.store.find(item.code));
    const withCredential = (action) => async () => {
      const stored = await this.findOrCollect(item);
      remove.hidden = Boolean(request);
      return action(stored, await readClaims(stored.credential));
    };
    if (request) {
      actions.append(button('wallet.request.review', withCredential((stored, claims) => this.createAnswer(item, stored, claims, request)), true));
    } else if (item.valid) {
      actions.append(
        button('wallet.show', withCredential((stored, claims) => this.createChooser(item, stored, claims)), true),
        button('wallet.prove', () => ((remove.hidden = false), this.createProver(item))),
        button('wallet.other', () => this.createOffer(item)),
      );
    }
    actions.append(remove);
    return h('section', { className: 'wallet-card' }, heading, h('p', { className: 'muted' }, [item.subject, item.issued, item.validity].filter(Boolean).join(' · ')), actions, area);
  }

  /** Shows what the action returns, and moves the focus there. */
  async run(area, action) {
    area.replaceChildren(h('p', { role: 'status' }, this.words.t('wallet.working')));
    try {
      area.replaceChildren(await action());
    } catch {
      area.replaceChildren(notice('problem', this.words.t('wallet.failed')));
    }
    area.focus();
  }

  async findOrCollect({ code }) {
    let stored = await this.store.find(code);
    if (!stored) {
      stored = { code, ...(await collect((await fetchJson(`exports/credentials/offers/${code}`)).link)) };
      await this.store.save(stored);
    }
    return stored;
  }

  async createOffer({ code }) {
    const { t } = this.words;
    const { link } = await fetchJson(`exports/credentials/offers/${code}`);
    const open = h('a', { href: link }, t('wallet.other.open'));
    open.setAttribute('router-ignore', '');
    return h('div', {}, h('p', {}, t('wallet.other.text')), this.createCode([link]), h('p', {}, open));
  }

  createCode(frames) {
    return h('chancery-qr', { frames, role: 'img', ariaLabel: this.words.t('wallet.code') });
  }

  createAnswer({ vct }, stored, claims, request) {
    const { t, facts } = this.words;
    const asked = Object.fromEntries(Object.entries(claims).filter(([name]) => request.names.includes(name)));
    const result = h('div', { tabIndex: -1 });
    const share = () =>
      this.run(result, async () => {
        const presentation = await present(stored, Object.keys(asked), request.client_id, request.nonce);
        const answer = new URLSearchParams({ state: request.state, vp_token: JSON.stringify({ [request.id]: [presentation] }) });
        location.replace(`${request.redirect_uri}#${answer}`);
        return t('wallet.working');
      });
    return h('div', {}, h('p', {}, t('wallet.request.text')), facts(vct, asked), h('button', { type: 'button', className: 'action primary', onclick: share }, t('wallet.request.share')), result);
  }

  createChooser({ code, vct }, stored, claims) {
    const { label, value, sort } = this.words;
    const choices = sort(vct, claims).map(([name, content]) => [name, `${label(vct, name)}: ${value(vct, name, content)}`]);
    return this.createForm(code, 'wallet.show.choose', 'checkbox', choices, (names, challenge) => present(stored, names, CHECKER, challenge));
  }

  async createProver({ code, vct }) {
    // Kept for its day, so that the issuer does not learn when it is used.
    const key = `predicates ${code}`;
    let credential = await this.store.find(key);
    if (!credential || JSON.parse(credential.header).exp <= Date.now() / 1000) {
      credential = { code: key, ...(await fetchJson(`exports/credentials/predicates/${code}`)) };
      await this.store.save(credential);
    }
    const choices = listTrue(credential).map((name) => [name, this.words.predicate(vct, name)]);
    const form = this.createForm(code, 'wallet.prove.choose', 'radio', choices, ([name], challenge) => prove(credential, name, challenge));
    form.prepend(h('p', {}, this.words.t('wallet.prove.text')));
    return form;
  }

  /** @param create takes the chosen names and the checker's code, and returns the text to show */
  createForm(code, legend, type, choices, create) {
    const { t } = this.words;
    const boxes = choices.map(([name], index) => h('input', { type, name: 'choice', value: name, checked: type === 'radio' && index === 0 }));
    const challenge = h('input', { id: `challenge-${code}`, inputMode: 'numeric', autocomplete: 'off' });
    const result = h('div', { tabIndex: -1 });
    const submit = async () => {
      const entered = challenge.value.replace(/\s/g, '');
      if (!CHALLENGE.test(entered)) return notice('problem', t('wallet.challenge.wrong'));
      const text = await create(boxes.filter((box) => box.checked).map((box) => box.value), entered);
      const copy = h('textarea', { value: text, readOnly: true, rows: 4, ariaLabel: t('wallet.text') });
      return h('div', {}, h('p', {}, t('wallet.scan')), this.createCode(split(text)), h('details', {}, h('summary', {}, t('wallet.text')), copy));
    };
    return h(
      'form',
      { noValidate: true, onchange: () => result.replaceChildren(), onsubmit: (event) => (event.preventDefault(), this.run(result, submit)) },
      h('fieldset', {}, h('legend', {}, t(legend)), boxes.map((box, index) => h('label', {}, box, h('span', {}, choices[index][1])))),
      h('div', { className: 'ground-field' }, h('label', { htmlFor: challenge.id }, t('wallet.challenge')), challenge),
      h('button', { className: 'action primary' }, t('wallet.create')),
      result,
    );
  }
}

if (!customElements.get('chancery-wallet')) {
  customElements.define('chancery-qr', QrCode);
  customElements.define('chancery-wallet', Wallet);
}

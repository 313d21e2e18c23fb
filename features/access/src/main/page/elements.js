import {
  decryptFile,
  decryptSummary,
  deriveKeys,
  digest,
  encryptItem,
  newCode,
  normalizeCode,
  sealFor,
  toBase64,
  verifyRecord,
} from './crypto.js';
import { deleteKeys, findKeys, saveKeys } from './key-store.js';

/* The client side of VaultPanel. Codes, texts and files stay here; only ciphertexts and public keys go to the server. */

/** A failure with a text for the user. The message is the text's name. */
class Problem extends Error {
  constructor(name, input) {
    super(name);
    this.input = input;
  }
}

async function request(url, options) {
  const response = await fetch(url, { redirect: 'error', ...options }).catch(() => undefined);
  if (!response?.ok) throw new Problem(response?.status === 404 ? 'gone' : 'failed');
  return response;
}

/** The type is fixed, so that a browser never displays someone else's file within this origin. */
function save(name, content) {
  const href = URL.createObjectURL(new Blob([content], { type: 'application/octet-stream' }));
  Object.assign(document.createElement('a'), { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

/** Holds the key. Its `data-state` is `locked` or `open`, and each form's `data-action` names the method that handles it. */
class VaultPanel extends HTMLElement {
  static forget = deleteKeys;

  constructor() {
    super();
    this.addEventListener('submit', (event) => event.target.dataset.action && this.submit(event));
  }

  async connectedCallback() {
    await Promise.resolve(); // the children and attributes follow
    this.texts = JSON.parse(this.dataset.texts);
    this.code = newCode();
    this.querySelector('.vault-code')?.replaceChildren(this.code);
    await this.open(await findKeys(this.dataset.publicKey).catch(() => undefined));
  }

  get items() {
    return [...this.querySelectorAll('chancery-vault-item')];
  }

  async open(keys) {
    this.keys = keys;
    const entries = [...this.items, ...this.querySelectorAll('chancery-vault-delivery')];
    await Promise.all(entries.map((entry) => entry.show()));
    this.dataset.state = keys ? 'open' : 'locked';
  }

  async submit(event) {
    event.preventDefault();
    const form = event.target;
    if (form.ariaBusy) return;
    const alert = form.querySelector('[role=alert]');
    alert.textContent = '';
    form.querySelector('[aria-invalid]')?.removeAttribute('aria-invalid');
    form.ariaBusy = 'true';
    try {
      if (!crypto.subtle) throw new Problem('insecure');
      await this[form.dataset.action](form);
    } catch (error) {
      alert.textContent = this.texts[error instanceof Problem ? error.message : 'failed'];
      error.input?.setAttribute('aria-invalid', 'true');
      error.input?.focus();
    } finally {
      form.ariaBusy = null;
    }
  }

  async create(form) {
    const input = form.querySelector('input');
    if (normalizeCode(input.value) !== normalizeCode(this.code)) throw new Problem('other-code', input);
    const keys = await deriveKeys(this.code);
    await saveKeys(keys);
    await this.$server.create(keys.id);
  }

  async unlock(form) {
    const input = form.querySelector('input');
    const keys = normalizeCode(input.value) && (await deriveKeys(input.value));
    if (!keys || keys.id !== this.dataset.publicKey) throw new Problem('wrong-code', input);
    await saveKeys(keys);
    form.reset();
    await this.open(keys);
    this.querySelector('.vault-open').focus();
  }

  async lock() {
    await deleteKeys(this.keys.id);
    await this.open(undefined);
    this.querySelector('[data-action=unlock] input').focus();
  }

  async add(form) {
    const [select, area, picker] = ['select', 'textarea', '[type=file]'].map((field) => form.querySelector(field));
    const text = area.value.trim();
    const [file] = picker.files;
    if (!select.value) throw new Problem('choose-section', select);
    if (!text === !file) throw new Problem('text-or-file', area);
    if (file?.size > Number(picker.dataset.maxBytes)) throw new Problem('too-large', picker);
    const [register, section] = select.value.split(' ');
    const summary = file ? { name: file.name, type: file.type } : { text };
    await this.store(await encryptItem(this.keys, register, section, summary, await file?.arrayBuffer()));
  }

  async accept(form) {
    const element = form.closest('chancery-vault-delivery');
    if (!element.record) throw new Problem('origin.invalid');
    const { id, register, section } = element.item;
    await this.store(await encryptItem(this.keys, register, section, element.summary, await element.readFile(), id));
  }

  async store(item) {
    if (item.file) {
      const headers = { 'Content-Type': 'application/octet-stream', 'X-Filename': item.id };
      await request(this.dataset.upload, { method: 'POST', headers, body: item.file });
    }
    await this.$server.store(item.id, item.register, item.section, item.summary, item.sealedKey, Boolean(item.file));
  }

  /** Returns the content keys of the sections' items, sealed to a department, by item id. */
  async seal(register, sections, departmentKey) {
    const sealed = {};
    for (const { item } of this.items) {
      if (item.register === register && sections.includes(item.section)) {
        sealed[item.id] = await sealFor(item, this.keys, departmentKey);
      }
    }
    return sealed;
  }

  async export(form) {
    const data = await (await request(form.dataset.url)).json();
    const vault = [];
    for (const element of this.items) {
      const { register, section, added, fileBytes } = element.item;
      const { name } = element.record ?? element.summary ?? {};
      const content = fileBytes && element.summary ? toBase64(await element.fetchFile()) : undefined;
      vault.push({ register, section, added, readable: Boolean(element.summary), ...element.summary, name, content });
    }
    save('my-data.json', JSON.stringify({ ...data, vault }, null, 2));
  }

  async download(form) {
    const element = form.closest('chancery-vault-item');
    if (!element.summary) throw new Problem('unreadable');
    if (element.summary.token && !element.record) throw new Problem('origin.invalid');
    save((element.record ?? element.summary).name, await element.readFile());
  }
}

/** Shows one item, which `data-item` has as JSON. */
class VaultItem extends HTMLElement {
  async connectedCallback() {
    await Promise.resolve();
    if (this.panel?.keys) await this.show();
  }

  get panel() {
    return this.closest('chancery-vault');
  }

  get item() {
    return JSON.parse(this.dataset.item);
  }

  async show() {
    const { keys, texts } = this.panel;
    this.summary = keys && (await this.readSummary().catch(() => undefined));
    const token = this.summary?.token;
    const issuers = JSON.parse(this.panel.dataset.issuers);
    this.record = token ? await verifyRecord(token, this.item, issuers).catch(() => undefined) : undefined;
    // The owner could have written anything beside a token, so only its signed claims are shown.
    const text = token ? this.record?.name : (this.summary?.text ?? this.summary?.name ?? texts.unreadable);
    this.querySelector('.vault-text').textContent = keys ? text : '';
    this.dataset.origin = this.record ? 'sealed' : token ? 'invalid' : 'own';
    this.querySelector('.vault-origin').textContent = this.summary ? this.describeOrigin() : '';
  }

  describeOrigin() {
    const text = this.panel.texts[`origin.${this.dataset.origin}`];
    if (!this.record) return text;
    const language = document.documentElement.lang.replace(/^en$/, 'en-GB');
    const timeZone = this.panel.dataset.zone.replace(/^Z$/, 'UTC');
    const format = new Intl.DateTimeFormat(language, { dateStyle: 'long', timeZone });
    return text.replace('%issuer', this.record.issuer).replace('%day', format.format(this.record.iat * 1000));
  }

  readSummary() {
    return decryptSummary(this.item, this.panel.keys);
  }

  async fetchFile() {
    return decryptFile(this.item, this.panel.keys, await (await request(this.dataset.url)).arrayBuffer());
  }

  /** Refuses a file that is not the one that its record names. */
  async readFile() {
    const file = await this.fetchFile();
    if (this.record && this.record.sha256 !== (await digest(file))) throw new Problem('file-changed');
    return file;
  }
}

/** Shows a department's record that is not in the vault yet, and so is not encrypted for it. */
class VaultDelivery extends VaultItem {
  async readSummary() {
    return { token: this.item.token };
  }

  async fetchFile() {
    return (await request(this.dataset.url)).arrayBuffer();
  }
}

if (!customElements.get('chancery-vault')) {
  customElements.define('chancery-vault', VaultPanel);
  customElements.define('chancery-vault-item', VaultItem);
  customElements.define('chancery-vault-delivery', VaultDelivery);
}

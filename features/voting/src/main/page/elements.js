import { createBallot } from './ballot.js';
import { fingerprint, toJson } from './group.js';
import { Refusal, Trustee, newCode } from './trustee.js';

/* The client side of BoothPanel and TrusteePanel. Choices and codes stay here. */

/** Each form's `data-action` names the method that handles it. */
class ScriptedPanel extends HTMLElement {
  constructor() {
    super();
    this.addEventListener('submit', (event) => this.submit(event));
  }

  async submit(event) {
    event.preventDefault();
    const form = event.target;
    if (form.ariaBusy) return;
    const texts = JSON.parse(this.dataset.texts);
    const alert = form.querySelector('[role=alert]');
    alert.textContent = '';
    form.ariaBusy = 'true';
    try {
      await this[form.dataset.action](form, () => this.announce(alert, texts.working));
      alert.textContent = '';
    } catch (error) {
      alert.textContent = texts[error instanceof Refusal ? error.message : 'failed'].replace('{seat}', error.seat);
      form.querySelector('input')?.focus();
    } finally {
      form.ariaBusy = null;
    }
  }

  /** Lets the browser paint the text, because the arithmetic that follows blocks it for a moment. */
  announce(element, text) {
    element.textContent = text;
    return new Promise((resolve) => setTimeout(resolve, 50));
  }
}

/** Its `data-state` is `choose`, `confirm` or `done`. */
class BoothPanel extends ScriptedPanel {
  constructor() {
    super();
    this.addEventListener('click', (event) => {
      if (event.target.closest('.booth-back')) {
        this.dataset.state = 'choose';
        (this.selected ?? this.querySelector('input')).focus();
      }
    });
  }

  get selected() {
    return this.querySelector('input:checked');
  }

  review() {
    if (!this.selected) throw new Refusal('choose');
    this.querySelector('.booth-choice').textContent = this.selected.parentElement.textContent;
    this.dataset.state = 'confirm';
    this.querySelector('[data-action=cast] h2').focus();
  }

  async cast(form, showProgress) {
    const selected = Number(this.selected.value);
    await showProgress();
    const booth = await this.$server.enter();
    if (!booth) return;
    const { parameters, credential } = JSON.parse(booth);
    const ballot = createBallot(parameters, credential, selected);
    const trackingCode = await this.$server.cast(ballot);
    if (!trackingCode) return;
    if (trackingCode !== fingerprint(ballot)) throw new Refusal('other-ballot');
    // The next user of this device must not find the choice.
    this.querySelector('[data-action=review]').reset();
    this.querySelector('.booth-choice').textContent = '';
    this.dataset.state = 'done';
  }
}

/** Does the round in `data-round`, from the JSON in `data-input`. */
class TrusteePanel extends ScriptedPanel {
  async connectedCallback() {
    await Promise.resolve(); // the children and attributes follow
    if (this.round) return;
    // Read once, so that what the trustee has compared is what the round uses.
    this.round = this.dataset.round;
    this.input = JSON.parse(this.dataset.input);
    this.certs = this.input.certs?.map((cert) => JSON.parse(cert));
    this.newCode = newCode();
    const { threshold, size } = this.input.context;
    const rule = JSON.parse(this.dataset.texts).threshold;
    this.querySelector('.trustee-threshold').textContent = rule.replace('{needed}', threshold).replace('{all}', size);
    this.querySelector('.election-code').textContent =
      this.round === 'CERTIFICATE'
        ? this.newCode
        : fingerprint(this.round === 'DECRYPTION' ? this.input.tally : toJson(this.certs));
  }

  async send(form, showProgress) {
    if (!crypto.subtle) throw new Refusal('insecure');
    const code = form.querySelector('input').value.replace(/\s/g, '');
    if (this.round === 'CERTIFICATE' && code !== this.newCode) throw new Refusal('other-code');
    await showProgress();
    const message = await this.createMessage(new Trustee(code, this.input.context));
    if (message) await this.$server.submit(toJson(message));
  }

  async createMessage(trustee) {
    const { round } = this;
    if (round === 'CERTIFICATE') return trustee.certificate();
    if (round === 'POLYNOMIAL') return trustee.polynomial(this.certs);
    const json = await this.$server.loadPolynomials();
    if (!json) return undefined;
    const polynomials = JSON.parse(json).map((polynomial) => JSON.parse(polynomial));
    return round === 'DECRYPTION'
      ? trustee.decrypt(this.certs, polynomials, this.input.parameters, this.input.tally)
      : trustee.publicKey(this.certs, polynomials);
  }
}

if (!customElements.get('chancery-booth')) {
  customElements.define('chancery-booth', BoothPanel);
  customElements.define('chancery-trustee', TrusteePanel);
}

import { make } from './dom.js';
import { parseCertificationPolicy } from './certification-policy.js';

/** The input field for the certification policy, which comes from the server, from a file or from typed text. */
export class CertificationPolicyField {
  /** @param {() => void} changed called when the user changes the policy */
  constructor(say, changed) {
    this.from = 'address';
    this.text = make('textarea', { id: 'certification-policy', rows: 4, spellcheck: false });
    this.text.addEventListener('change', () => {
      this.from = 'typed';
      changed();
    });
    this.nodes = [
      make('label', { htmlFor: 'certification-policy', textContent: say('seal.label') }),
      this.text,
      make('p', { className: 'hint', textContent: say('seal.hint') }),
    ];
  }

  /** Sets the server's policy. The user's own takes precedence. */
  offer(text) {
    if (this.text.value === '') this.text.value = (text ?? '').trim();
  }

  choose(text) {
    this.from = 'file';
    this.text.value = text.trim();
  }

  /** Undefined if there is none, or it is not well-formed. */
  policy() {
    return parseCertificationPolicy(this.text.value);
  }
}

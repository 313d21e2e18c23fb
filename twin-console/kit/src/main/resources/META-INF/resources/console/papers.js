// The client side of TaskDraftControl and FileUploadField.
(() => {
  if (customElements.get('chancery-draft')) return;

  // Each save writes a ledger record, so saves are debounced and throttled.
  const LOOK_MILLIS = 500;
  const PAUSE_MILLIS = 2_000;
  const BETWEEN_MILLIS = 15_000;
  const UNPAUSED_MILLIS = 60_000;
  const PATIENCE_MILLIS = 20_000;
  // Input beyond the engine's limit is not sent, because it could be huge.
  const LONGEST = 200_000;

  function say(element, state, text) {
    element.dataset.state = state;
    const line = element.querySelector('[role=status]');
    if (line.textContent !== text) line.textContent = text;
  }

  /** Sends a form's unsent input to the server. The tab keeps only what the server lacks. */
  class ChanceryDraft extends HTMLElement {
    sentAt = -Infinity;
    unanswered = [];

    connectedCallback() {
      this.timer = setInterval(() => this.look(), LOOK_MILLIS);
      this.listening = new AbortController();
      const { signal } = this.listening;
      this.addEventListener('click', (event) => event.target.closest('button') && this.save(), { signal });
      // Saves when the focus leaves, unless it moves to the form's own button.
      const left = (event) => {
        const panel = this.parentElement;
        if (panel.contains(event.target) && !panel.contains(event.relatedTarget) && this.isUnsent()) this.save();
      };
      document.addEventListener('focusout', left, { signal });
      const touch = (event) => {
        if (!event.target.closest('chancery-form')) return;
        this.settle();
        this.touched = true;
      };
      for (const type of ['pointerdown', 'click', 'keydown', 'input']) {
        document.addEventListener(type, touch, { signal, capture: true });
      }
    }

    disconnectedCallback() {
      clearInterval(this.timer);
      this.listening.abort();
    }

    get typed() {
      return this.parentElement?.querySelector('chancery-form')?.typed;
    }

    get entered() {
      return JSON.stringify({ ...this.typed.given, ...this.typed.values });
    }

    /** Defaults set by form-js are not changes, but input restored from the tab is. */
    settle() {
      this.touched ||= Boolean(this.parentElement.querySelector('chancery-form > .hint'));
      if (this.typed && !this.touched && !this.typed.isEmpty) this.known(this.entered);
    }

    /** @param {string} values JSON of the values that the tab no longer needs to keep */
    known(values) {
      const now = JSON.parse(this.entered);
      this.typed.given = JSON.parse(values);
      this.typed.keep(now);
    }

    isUnsent() {
      this.settle();
      return this.typed && this.entered !== (this.unanswered.at(-1) ?? JSON.stringify(this.typed.given));
    }

    look() {
      if (!this.typed) return;
      const now = performance.now();
      if (!this.dataset.state) say(this, 'found', this.dataset.found);
      if (this.unanswered.length) {
        if (now - this.sentAt > PATIENCE_MILLIS) say(this, 'failed', this.dataset.failed);
        return;
      }
      if (!this.isUnsent()) {
        if (this.dataset.state === 'unsaved') say(this, 'saved', this.saved ?? this.dataset.found);
        this.unsavedSince = undefined;
        return;
      }
      if (this.entered !== this.seen) [this.seen, this.changedAt] = [this.entered, now];
      this.unsavedSince ??= now;
      if (this.dataset.state !== 'failed') say(this, 'unsaved', this.dataset.unsaved);
      const due = now - this.changedAt >= PAUSE_MILLIS || now - this.unsavedSince >= UNPAUSED_MILLIS;
      if (due && now - this.sentAt >= BETWEEN_MILLIS) this.save();
    }

    save() {
      if (!this.typed) return;
      this.sentAt = performance.now();
      this.unsavedSince = undefined;
      if (this.entered.length > LONGEST) {
        say(this, 'failed', this.dataset.tooLong);
        return;
      }
      this.unanswered.push(this.entered);
      say(this, 'saving', this.dataset.saving);
      this.dispatchEvent(new CustomEvent('draft-save', { detail: this.entered }));
    }

    /** Handles the server's response to the oldest pending save. */
    answered(kept, text) {
      const sent = this.unanswered.shift();
      if (kept && this.typed) {
        this.known(sent);
        this.saved = text;
      }
      say(this, kept ? 'saved' : 'failed', text);
    }
  }

  /** Uploads the selected file unchanged. The server shows the result on the page. */
  class ChanceryUpload extends HTMLElement {
    constructor() {
      super();
      this.addEventListener('click', (event) => event.target.closest('button') && this.send());
    }

    async send() {
      if (this.dataset.state === 'sending') return;
      const input = this.querySelector('input[type=file]');
      const [file] = input.files;
      if (!file) {
        say(this, 'failed', this.dataset.choose);
        input.focus();
        return;
      }
      say(this, 'sending', this.dataset.sending);
      const about = [...this.querySelectorAll('input:checked')].map((tick) => tick.value);
      const answer = await fetch(this.dataset.to, {
        method: 'POST',
        headers: {
          'Content-Type': 'application/octet-stream',
          'X-Filename': encodeURIComponent(file.name),
          'X-About': encodeURIComponent(about.join('\n')),
          'X-Field': this.querySelector('select')?.value ?? '',
        },
        body: file.slice(0, Number(this.dataset.largest) + 1), // enough for the server to reject it
      }).catch(() => undefined);
      if (answer?.status === 204) {
        input.value = '';
        this.querySelectorAll('select').forEach((item) => (item.value = ''));
        say(this, 'sent', '');
      } else {
        say(this, 'failed', this.dataset.lost);
      }
    }
  }

  customElements.define('chancery-draft', ChanceryDraft);
  customElements.define('chancery-upload', ChanceryUpload);
})();

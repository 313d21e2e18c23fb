/** After the last change of several; longer than the properties panel holds back what is typed. */
const QUIET_MILLIS = 1200;

/**
 * Edits a BPMN file, and tells the server what was changed. The libraries are fetched when the first file is shown, so the
 * editors of other files do not wait for them. It has `data-ready` once it can be worked with.
 */
class ChanceryProcessEditor extends HTMLElement {
  /** What the server asks for is done in its order. */
  #queue = Promise.resolve();
  #timer;
  #typedIn;
  #changes = 0;
  #sent;

  constructor() {
    super();
    this.addEventListener('input', ({ target }) => {
      this.#typedIn = target;
      this.#changed();
    });
  }

  /** The bpmn-js instance. */
  get modeler() {
    return this.board?.modeler;
  }

  show(what) {
    this.removeAttribute('data-ready');
    this.#next(async () => {
      const given = JSON.parse(what);
      const { Board } = await import('./board.js');
      const view = this.given?.file === given.file ? this.board?.view() : undefined;
      this.#close();
      this.given = given;
      this.board = new Board(this, given, {
        changed: () => this.#changed(),
        selected: (id) => this.$server.selected(id),
      });
      if (await this.board.open(view)) this.#sent = JSON.stringify(await this.board.written());
      this.setAttribute('data-ready', given.file);
    });
  }

  mark(marks) {
    this.#next(() => this.board?.mark(JSON.parse(marks)));
  }

  select(id) {
    this.#next(() => this.board?.select(id));
  }

  async flush() {
    this.board?.endTyping();
    // A field of the panel holds back what is typed for a while, or until it is left.
    if (this.hasAttribute('data-unsent') && this.#typedIn === document.activeElement) {
      ['blur', 'focusout'].forEach((left) => this.#typedIn.dispatchEvent(new FocusEvent(left)));
    }
    this.#typedIn = undefined;
    await this.#next(() => this.#send());
  }

  #changed() {
    if (!this.given?.editable) return;
    this.#changes++;
    this.toggleAttribute('data-unsent', true);
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#next(() => this.#send()), QUIET_MILLIS);
  }

  async #send() {
    if (!this.hasAttribute('data-unsent')) return;
    clearTimeout(this.#timer);
    const changes = this.#changes;
    const written = JSON.stringify(await this.board.written());
    const answer = written === this.#sent ? Promise.resolve() : this.$server.changed(this.given.opening, written);
    this.#sent = written;
    // Not awaited: the server takes calls in their order, and answers none while it decides on a navigation.
    answer.then(
      () => changes === this.#changes && this.removeAttribute('data-unsent'),
      () => (this.#sent = undefined),
    );
  }

  #next(act) {
    this.#queue = this.#queue.then(act).catch(reportError);
    return this.#queue;
  }

  #close() {
    clearTimeout(this.#timer);
    this.removeAttribute('data-unsent');
    this.board?.close();
    this.board = undefined;
  }

  disconnectedCallback() {
    // A layout moves its content about while it builds; only an element that stays away is done with.
    setTimeout(() => this.isConnected || this.#next(() => this.#close()));
  }
}

customElements.define('chancery-process-editor', ChanceryProcessEditor);

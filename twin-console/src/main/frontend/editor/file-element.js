/** After the last change of several. */
const QUIET_MILLIS = 700;

/**
 * What the editors of decisions, forms and texts have in common: see `ScriptedEditor`. The libraries are fetched when the first
 * file is shown, so the editors of other files do not wait for them. It has `data-ready` once it can be worked with.
 *
 * @param {() => Promise<Function>} load gives the class of the board, which draws one file
 */
export const fileElement = (load) =>
  class extends HTMLElement {
    /** What the server asks for is done in its order. */
    #queue = Promise.resolve();
    #timer;
    #given;
    #sent;
    #untouched;

    show(what) {
      this.removeAttribute('data-ready');
      this.#next(async () => {
        const given = JSON.parse(what);
        const place = this.#given?.file === given.file ? this.board?.place() : undefined;
        this.#close();
        this.#given = given;
        try {
          const Board = await load();
          this.board = new Board(this, given, {
            changed: () => this.#changed(),
            selected: (id) => this.#tell('file-selected', { id }),
          });
          await this.board.open(place);
          this.#untouched = (await this.board.written()).content;
          this.#sent = await this.#written();
        } catch (failure) {
          this.#close();
          this.#refuse(given.words.unreadable, failure.message);
        }
        this.setAttribute('data-ready', given.file);
      });
    }

    mark(marks) {
      this.#next(() => this.board?.mark(JSON.parse(marks)));
    }

    select(id) {
      this.#next(() => this.board?.select(id));
    }

    flush() {
      this.board?.endTyping();
      return this.#next(() => this.#send());
    }

    disconnectedCallback() {
      // A layout moves its content about while it builds; only an element that stays away is done with.
      setTimeout(() => this.isConnected || this.#next(() => this.#close()));
    }

    #changed() {
      if (!this.#given.editable) return;
      this.toggleAttribute('data-unsent', true);
      clearTimeout(this.#timer);
      this.#timer = setTimeout(() => this.#next(() => this.#send()), QUIET_MILLIS);
    }

    async #send() {
      if (!this.hasAttribute('data-unsent')) return;
      clearTimeout(this.#timer);
      const written = await this.#written();
      if (written !== this.#sent) this.#tell('file-changed', { opening: this.#given.opening, written });
      this.#sent = written;
      this.removeAttribute('data-unsent');
    }

    /** A library writes a file in its own way; that alone is no change. */
    async #written() {
      const { content, texts } = await this.board.written();
      return JSON.stringify({ content: content === this.#untouched ? undefined : content, texts });
    }

    #close() {
      clearTimeout(this.#timer);
      this.removeAttribute('data-unsent');
      this.board?.close();
      this.board = undefined;
      this.replaceChildren();
    }

    #refuse(text, reason) {
      const notice = document.createElement('p');
      notice.className = 'notice notice-problem';
      notice.setAttribute('role', 'alert');
      notice.textContent = `${text} (${reason.slice(0, 300)})`;
      this.append(notice);
    }

    #tell(type, detail) {
      this.dispatchEvent(new CustomEvent(type, { detail }));
    }

    #next(step) {
      const done = this.#queue.then(step);
      this.#queue = done.catch(reportError);
      return this.#queue;
    }
  };

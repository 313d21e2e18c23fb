/**
 * Keeps a form's unsent input in session storage, which survives a reload but not closing the tab. The idempotency key
 * is stored with it, so a submission that a server accepted before crashing is not applied twice.
 */
export class TypedInput {
  /**
   * @param {string} place the storage key; without one, nothing is stored
   * @param {object} given the form's initial values
   */
  constructor(place, given) {
    this.place = place;
    this.given = given;
    const kept = place ? read(place) : undefined;
    this.values = kept?.values ?? {};
    this.attempt = kept?.attempt ?? name();
  }

  get isEmpty() {
    return Object.keys(this.values).length === 0;
  }

  /** Stores only the differences from the initial values, which may have changed when the form is reopened. */
  keep(data) {
    if (!this.place) return;
    this.values = Object.fromEntries(
      Object.entries(data).filter(([key, value]) => JSON.stringify(value) !== JSON.stringify(this.given[key])),
    );
    try {
      sessionStorage.setItem(this.place, JSON.stringify({ values: this.values, attempt: this.attempt }));
    } catch {
      // storage is disabled or full; the form works without it
    }
  }
}

function read(place) {
  try {
    return JSON.parse(sessionStorage.getItem(place)) ?? undefined;
  } catch {
    return undefined;
  }
}

/** A random id. randomUUID is available only in secure contexts. */
function name() {
  return Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, '0')).join('');
}

/** The client of `CityFeedController`: loads a layer's shapes once, then only changed grades. */
export class Feed {
  #shapes = new Map();
  #last = {};
  #buildings = {};

  constructor(signal) {
    this.signal = signal;
  }

  /** @returns {{shapes: object, grades: string[], moving: object}} a grade for each of the shapes' features */
  async read(layer, at) {
    const known = this.#last.layer === layer ? this.#last : {};
    const told = await this.#get(`${layer}/grades`, { at, since: known.tag });
    const grades = [...(told.all ?? known.grades)];
    for (const [index, grade] of Object.entries(told.changed ?? {})) grades[index] = grade;
    this.#last = { layer, tag: told.tag, grades };
    const [base, shapes] = await Promise.all([this.#of('base', told.base, at), this.#of(layer, told.edition, at)]);
    // the city changed between the responses; the next load is consistent
    return shapes.edition === told.edition ? { base, shapes, grades, moving: told.moving } : undefined;
  }

  /** @param bounds west, south, east and north; @returns the buildings there, or nothing if they are already loaded */
  async buildings({ edition }, bounds, at) {
    const view = JSON.stringify(bounds);
    const known = this.#buildings;
    if (known.edition === edition && (known.complete || known.view === view)) return undefined;
    const buildings = await this.#get('buildings', { ...bounds, at });
    this.#buildings = { edition, view, complete: buildings.complete };
    return buildings;
  }

  async #of(layer, edition, at) {
    if (this.#shapes.get(layer)?.edition !== edition) this.#shapes.set(layer, await this.#get(`${layer}/shapes`, { at }));
    return this.#shapes.get(layer);
  }

  async #get(path, query) {
    const given = new URLSearchParams(Object.entries({ ...query, language: this.language }).filter(([, value]) => value));
    const answer = await fetch(new URL(`city-feed/${path}?${given}`, document.baseURI), {
      // not a page, so sign-in must not redirect here
      headers: { Accept: 'application/json', 'X-Requested-With': 'XMLHttpRequest' },
      redirect: 'error',
      signal: AbortSignal.any([this.signal, AbortSignal.timeout(60_000)]),
    });
    if (!answer.ok) throw new Error(`${path}: ${answer.status}`);
    return answer.json();
  }
}

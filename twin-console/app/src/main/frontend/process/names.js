/**
 * An element has three names: one in the BPMN file and one in each message bundle. The canvas shows and edits the one
 * in the user's language. The others are kept on the element, so they survive undo, copy and type changes, but are
 * never written to the file. Names that were equal change together.
 */
export const namesSchema = {
  name: 'Names',
  prefix: 'names',
  uri: 'https://chancery.org/modeler/names',
  xml: { tagAlias: 'lowerCase' }, // else a pool, which no other package extends, is written as <Participant>
  types: [
    {
      name: 'Named',
      isAbstract: true,
      extends: ['bpmn:FlowElement', 'bpmn:Lane', 'bpmn:Participant'],
      properties: ['ownWas', 'mineWas', 'otherWas', 'otherName'].map((name) => ({ name, type: 'String', isVirtual: true })),
    },
  ],
};

const INNER = ['rootElements', 'flowElements', 'participants', 'laneSets', 'lanes', 'childLaneSet'];
const oneLine = (name) => name?.replace(/\s+/g, ' ').trim() || undefined;

function named(element) {
  const inner = INNER.flatMap((property) => element[property] ?? []).flatMap(named);
  return element.$instanceOf?.('names:Named') ? [element, ...inner] : inner;
}

function now({ name, ownWas, mineWas, otherWas, otherName }) {
  const shownWas = mineWas ?? ownWas;
  const renamed = name !== shownWas;
  const translated = otherName !== undefined;
  const follows = (was) => renamed && (!oneLine(name) || !was || oneLine(was) === oneLine(shownWas));
  const other = oneLine(otherName) ?? (follows(otherWas) ? oneLine(name) : otherWas);
  const own = follows(ownWas) ? name : translated && otherWas && oneLine(ownWas) === otherWas ? other : ownWas;
  return { own, mine: renamed ? oneLine(name) : mineWas, other };
}

export const otherName = (element) => element.otherName ?? now(element).other;

export class Names {
  /** @param {{mine: object, other: object}} [texts] names by element id; absent if the process has no bundles */
  constructor(texts) {
    this.kept = Boolean(texts);
    this.texts = { mine: new Map(Object.entries(texts?.mine ?? {})), other: new Map(Object.entries(texts?.other ?? {})) };
  }

  show(definitions) {
    const elements = named(definitions);
    this.ids = elements.map(({ id }) => id);
    for (const element of elements) {
      element.ownWas = element.name;
      element.mineWas = this.texts.mine.get(element.id);
      element.otherWas = this.texts.other.get(element.id);
      element.name = element.mineWas ?? element.name;
    }
  }

  /** @param write must read the model synchronously */
  asInFile(definitions, write) {
    const shown = named(definitions).map((element) => [element, element.name]);
    shown.forEach(([element]) => (element.name = now(element).own));
    try {
      return write();
    } finally {
      shown.forEach(([element, name]) => (element.name = name));
    }
  }

  /** Returns the names changed since loading, by bundle and id. A removed name is empty. */
  changes(definitions) {
    const all = new Map([...this.ids.map((id) => [id, {}]), ...named(definitions).map((each) => [each.id, now(each)])]);
    const changed = (language) =>
      Object.fromEntries(
        [...all]
          .filter(([id, names]) => this.kept && id && names[language] !== this.texts[language].get(id))
          .map(([id, names]) => [id, names[language] ?? '']),
      );
    return { mine: changed('mine'), other: changed('other') };
  }
}

/**
 * An element has three names: the file's own, and one in each file of texts. The canvas shows and edits the one in the
 * reader's language. The others ride along on the element, where undo, copy and a change of type carry them, and are never
 * written into the file. A name that was the same as a changed one changes with it.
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
  /** @param {{mine: object, other: object}} [texts] element id to name; none if the process has no files of texts */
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

  /** @param write reads the model before it returns */
  asInFile(definitions, write) {
    const shown = named(definitions).map((element) => [element, element.name]);
    shown.forEach(([element]) => (element.name = now(element).own));
    try {
      return write();
    } finally {
      shown.forEach(([element, name]) => (element.name = name));
    }
  }

  /** Since it was shown, for each file of texts: id to name, empty if it has none any more. */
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

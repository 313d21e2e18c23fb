const DECLARATION = '<?xml version="1.0" encoding="UTF-8"?>';
const CAMUNDA = 'http://camunda.org/schema/1.0/bpmn';

/** @throws if it is not well-formed, or declares a document type, whose entities could fill the memory */
export function parse(xml) {
  if (xml.includes('<!DOCTYPE')) throw new Error('<!DOCTYPE>');
  const document = new DOMParser().parseFromString(xml.replace(/^\uFEFF/, ''), 'application/xml');
  const error = document.querySelector('parsererror');
  if (error) throw new Error((error.querySelector('div') ?? error).textContent);
  return document;
}

export const text = (document) =>
  [DECLARATION, ...[...document.childNodes].map((node) => new XMLSerializer().serializeToString(node)), ''].join('\n');

/** For bpmn-js, which could not write again what bears Camunda's prefix in another namespace, as older files do. */
export function readable(original) {
  const copy = original.cloneNode(true);
  const foreign = ({ prefix, namespaceURI }) => prefix === 'camunda' && namespaceURI !== CAMUNDA;
  for (const element of copy.querySelectorAll('*')) {
    if (foreign(element)) element.remove();
    [...element.attributes].filter(foreign).forEach((attribute) => element.removeAttributeNode(attribute));
    if (element.getAttribute('xmlns:camunda') !== CAMUNDA) element.removeAttribute('xmlns:camunda');
  }
  return text(copy);
}

/**
 * What bpmn-js does to a file by merely reading and writing it: it leaves out comments, what it does not know, references
 * to what is not in the file and values that are the default, and adds some of its own. That is found by comparing the file
 * with what it writes before any change, and undone in each later text wherever the user has not changed the same thing.
 */
export class Remainder {
  /** Each takes the places of a later document. */
  #mends = [];

  /** @param keepAdded whether elements that only `written` has are wanted, as a new layout is */
  constructor(original, written, keepAdded) {
    const [had, kept] = [places(original), places(written)];
    const placeOf = new Map([...had, ...kept].map(([place, node]) => [node, place]));
    for (const [place, node] of had) {
      const twin = kept.get(place);
      if (!twin) continue;
      const mend = (act) => this.#mends.push((now) => now.has(place) && act(now.get(place), now));
      if (node instanceof Element && compareValues(node, twin, mend)) continue;
      findLost(node, (child) => kept.has(placeOf.get(child)) && placeOf.get(child), mend);
      for (const added of keepAdded ? [] : twin.children) {
        if ([added, ...added.querySelectorAll('*')].some((part) => had.has(placeOf.get(part)))) continue;
        mend((_, now) => now.get(placeOf.get(added))?.isEqualNode(added) && now.get(placeOf.get(added)).remove());
      }
    }
  }

  addedTo(xml) {
    if (this.#mends.length === 0) return xml;
    const document = parse(xml);
    const now = places(document);
    this.#mends.forEach((mend) => mend(now));
    return text(document);
  }
}

/** @returns whether all of its content is put back at once */
function compareValues(element, twin, mend) {
  const all = new Map([...twin.attributes, ...element.attributes].map((one) => [`${one.namespaceURI} ${one.localName}`, one]));
  for (const { namespaceURI, localName, name } of all.values()) {
    const value = (of) => of.getAttributeNS(namespaceURI, localName);
    // Namespaces that bpmn-js declares may be needed by now.
    if (value(element) === value(twin) || (name.startsWith('xmlns') && (value(twin) !== null || name === 'xmlns'))) continue;
    mend((later) => {
      if (value(later) !== value(twin) || (!namespaceURI && later.localName !== twin.localName)) return;
      if (value(element) === null) later.removeAttributeNS(namespaceURI, localName);
      else later.setAttributeNS(namespaceURI, name, value(element));
    });
  }
  // Text between elements it would gather in front of them.
  const worded = [...element.childNodes].some((child) => child instanceof Text && child.data.trim());
  if (worded && element.innerHTML !== twin.innerHTML) {
    mend((later) => later.innerHTML === twin.innerHTML && later.replaceChildren(...element.cloneNode(true).childNodes));
    return true;
  }
  return false;
}

/** Each goes back behind the last of its elder siblings that is still there. */
function findLost(node, keptAt, mend) {
  const elders = [];
  const lost = [];
  for (const child of node.childNodes) {
    if (keptAt(child)) elders.push(keptAt(child));
    else if (!(child instanceof Text)) lost.unshift([child, elders.length]);
  }
  for (const [child, count] of lost) {
    mend((parent, now) => {
      const elder = elders.findLast((place, at) => at < count && now.get(place)?.parentNode === parent);
      const indent = child.previousSibling instanceof Text && child.previousSibling.data.match(/\n[ \t]*$/);
      const nodes = [...(indent || []), child.cloneNode(true)];
      if (elder) now.get(elder).after(...nodes);
      else parent.prepend(...nodes);
    });
  }
}

/** Each element by its id, a reference by its target, any other by its rank among its like. */
function places(document) {
  const all = new Map();
  const walk = (node, place) => {
    all.set(place, node);
    const ranks = new Map();
    for (const child of node.children) {
      const standard = child.namespaceURI?.startsWith('http://www.omg.org/');
      const id = standard && child.getAttribute('id');
      if (id && !all.has(`#${id}`)) {
        walk(child, `#${id}`);
      } else {
        const target = standard && /^(incoming|outgoing)$|Refs?$/.test(child.localName) ? child.textContent.trim() : '';
        const kind = `${child.namespaceURI} ${child.localName} ${target}`;
        ranks.set(kind, (ranks.get(kind) ?? 0) + 1);
        walk(child, `${place}/${kind} ${ranks.get(kind)}`);
      }
    }
  };
  walk(document, '');
  return all;
}

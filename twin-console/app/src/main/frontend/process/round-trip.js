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

/** Prepares a file for bpmn-js, which cannot write Camunda's prefix in another namespace, as older files use it. */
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
 * Undoes the side effects of a bpmn-js round trip. The library drops comments, unknown content, unresolved references
 * and default values, and adds some content of its own. Comparing the file with an export made before any edit finds
 * these differences. Each later export has them reverted, except where the user changed the same thing.
 */
export class RoundTripRepair {
  /** Each repair receives the element index of a later export. */
  #mends = [];

  /** @param keepAdded whether to keep elements that only `written` has, such as a new layout */
  constructor(original, written, keepAdded) {
    const [had, kept] = [places(original), places(written)];
    const placeOf = new Map([...had, ...kept].map(([place, node]) => [node, place]));
    for (const [place, node] of had) {
      const twin = kept.get(place);
      if (!twin) continue;
      const repair = (act) => this.#mends.push((now) => now.has(place) && act(now.get(place), now));
      if (node instanceof Element && compareValues(node, twin, repair)) continue;
      findLost(node, (child) => kept.has(placeOf.get(child)) && placeOf.get(child), repair);
      for (const added of keepAdded ? [] : twin.children) {
        if ([added, ...added.querySelectorAll('*')].some((part) => had.has(placeOf.get(part)))) continue;
        repair((_, now) => now.get(placeOf.get(added))?.isEqualNode(added) && now.get(placeOf.get(added)).remove());
      }
    }
  }

  addedTo(xml) {
    if (this.#mends.length === 0) return xml;
    const document = parse(xml);
    const now = places(document);
    this.#mends.forEach((repair) => repair(now));
    return text(document);
  }
}

/** @returns whether the element's content is restored as a whole */
function compareValues(element, twin, repair) {
  const all = new Map([...twin.attributes, ...element.attributes].map((one) => [`${one.namespaceURI} ${one.localName}`, one]));
  for (const { namespaceURI, localName, name } of all.values()) {
    const value = (of) => of.getAttributeNS(namespaceURI, localName);
    // Namespaces that bpmn-js declares may be needed by now.
    if (value(element) === value(twin) || (name.startsWith('xmlns') && (value(twin) !== null || name === 'xmlns'))) continue;
    repair((later) => {
      if (value(later) !== value(twin) || (!namespaceURI && later.localName !== twin.localName)) return;
      if (value(element) === null) later.removeAttributeNS(namespaceURI, localName);
      else later.setAttributeNS(namespaceURI, name, value(element));
    });
  }
  // bpmn-js would move text between elements in front of them.
  const worded = [...element.childNodes].some((child) => child instanceof Text && child.data.trim());
  if (worded && element.innerHTML !== twin.innerHTML) {
    repair((later) => later.innerHTML === twin.innerHTML && later.replaceChildren(...element.cloneNode(true).childNodes));
    return true;
  }
  return false;
}

/** Reinserts each node after its nearest preceding sibling that still exists. */
function findLost(node, keptAt, repair) {
  const elders = [];
  const lost = [];
  for (const child of node.childNodes) {
    if (keptAt(child)) elders.push(keptAt(child));
    else if (!(child instanceof Text)) lost.unshift([child, elders.length]);
  }
  for (const [child, count] of lost) {
    repair((parent, now) => {
      const elder = elders.findLast((place, at) => at < count && now.get(place)?.parentNode === parent);
      const indent = child.previousSibling instanceof Text && child.previousSibling.data.match(/\n[ \t]*$/);
      const nodes = [...(indent || []), child.cloneNode(true)];
      if (elder) now.get(elder).after(...nodes);
      else parent.prepend(...nodes);
    });
  }
}

/** Indexes elements by id, references by target, and all others by position among siblings of the same name. */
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

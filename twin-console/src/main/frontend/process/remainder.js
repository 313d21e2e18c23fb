const XMLNS = 'http://www.w3.org/2000/xmlns/';

/**
 * What bpmn-js does not read of a file, and would leave out when it writes it: comments, elements and attributes that it
 * does not know, references to what is not in the file, values that are the default. It is found by comparing the file with
 * what bpmn-js writes before any change, and put back into each later text, unless its element was deleted.
 */
export class Remainder {
  /** @throws if it is not well-formed, or declares a document type, whose entities could fill the memory */
  static parse(xml) {
    if (xml.includes('<!DOCTYPE')) throw new Error('<!DOCTYPE>');
    const document = new DOMParser().parseFromString(xml.replace(/^\uFEFF/, ''), 'application/xml');
    const error = document.querySelector('parsererror');
    if (error) throw new Error((error.querySelector('div') ?? error).textContent);
    return document;
  }

  constructor(original, written) {
    const known = places(written);
    const all = places(original);
    const placeOf = new Map([...all].map(([place, node]) => [node, place]));
    this.attributes = [];
    this.nodes = [];
    for (const [place, node] of all) {
      const kept = known.get(place);
      if (!kept) continue;
      for (const attribute of node.attributes ?? []) {
        if (!kept.hasAttributeNS(attribute.namespaceURI, attribute.localName)) this.attributes.push({ place, attribute });
      }
      const before = [];
      for (const child of node.childNodes) {
        if (known.has(placeOf.get(child))) before.push(placeOf.get(child));
        else if (!(child instanceof Text)) this.nodes.push({ place, child, before, count: before.length });
      }
    }
  }

  addedTo(xml) {
    if (this.attributes.length + this.nodes.length === 0) return xml;
    const document = Remainder.parse(xml);
    const now = places(document);
    for (const { place, attribute } of this.attributes) {
      const element = now.get(place);
      if (element && !element.hasAttributeNS(attribute.namespaceURI, attribute.localName) && fits(attribute, element)) {
        element.setAttributeNS(attribute.namespaceURI, attribute.name, attribute.value);
      }
    }
    for (const { place, child, before, count } of this.nodes.toReversed()) {
      const parent = now.get(place);
      if (!parent) continue;
      const last = before.findLast((sibling, at) => at < count && now.get(sibling)?.parentNode === parent);
      const copy = document.importNode(child, true);
      const nodes = parent === document ? [copy] : [indent(child), copy];
      if (last === undefined) parent.prepend(...nodes);
      else now.get(last).after(...nodes);
    }
    const written = [...document.childNodes].map((node) => new XMLSerializer().serializeToString(node));
    return ['<?xml version="1.0" encoding="UTF-8"?>', ...written, ''].join('\n');
  }
}

/** A default namespace of its own would move the element into another. */
const fits = ({ namespaceURI, name }, element) => namespaceURI !== XMLNS || name !== 'xmlns' || element.prefix;

const indent = ({ previousSibling }) => (previousSibling instanceof Text && previousSibling.data.match(/\n[ \t]*$/)?.[0]) || '';

/** Each element by its id, or else by its rank among its like below the nearest that has one. */
function places(document) {
  const all = new Map();
  const walk = (node, place) => {
    all.set(place, node);
    const ranks = new Map();
    for (const child of node.children) {
      const id = child.getAttribute('id');
      const kind = `${child.namespaceURI} ${child.localName}`;
      const own = id && child.namespaceURI?.startsWith('http://www.omg.org/') && !all.has(`#${id}`);
      if (!own) ranks.set(kind, (ranks.get(kind) ?? 0) + 1);
      walk(child, own ? `#${id}` : `${place}/${kind} ${ranks.get(kind)}`);
    }
  };
  walk(document, '');
  return all;
}

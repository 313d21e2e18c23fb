/* Reads model files: texts in both languages, and element types. */

const ESCAPES = { t: '\t', n: '\n', r: '\r', f: '\f' };
const unescaped = (text) =>
  text.replace(/\\(u([0-9a-fA-F]{4})|.)/g, (all, c, code) =>
    code ? String.fromCharCode(parseInt(code, 16)) : (ESCAPES[c] ?? c),
  );

/** Parses the subset of Java's .properties that texts need: single lines and backslash continuations. */
export function properties(text) {
  const texts = new Map();
  for (const line of text.replace(/\\\r?\n\s*/g, '').split(/\r?\n/)) {
    const found = /^\s*(?![#!])((?:\\.|[^\\=:\s])+)\s*[=:]?\s*(.*)$/.exec(line);
    if (found) texts.set(unescaped(found[1]), unescaped(found[2]));
  }
  return texts;
}

const TASK_KINDS = new Set(['serviceTask', 'sendTask', 'scriptTask', 'receiveTask', 'userTask', 'businessRuleTask']);
const EVENT_KINDS = new Set(['startEvent', 'endEvent', 'boundaryEvent', 'intermediateCatchEvent']);

/** Maps the element ids of all BPMN files to their kind and name. */
export function elementsIn(files) {
  const elements = new Map();
  for (const [name, text] of Object.entries(files)) {
    if (!name.endsWith('.bpmn')) continue;
    const root = new DOMParser().parseFromString(text, 'application/xml');
    for (const element of root.getElementsByTagName('*')) {
      const inner = element.parentNode?.localName === 'subProcess';
      const kind = inner && /^(start|end)Event$/.test(element.localName) ? 'innerEvent' : element.localName;
      if (element.id) elements.set(element.id, { kind, name: element.getAttribute('name') ?? '' });
    }
  }
  return elements;
}

/** Hidden transition types. Unknown types are shown, because they may be manual interventions. */
const INTERNAL_TYPES = new Set(['taken', 'moved', 'variable', 'entered', 'decision', 'job-failed']);

/** Whether a transition is a business step rather than an engine detail. */
export function isBusinessStep({ type, element }, elements) {
  const kind = elements.get(element)?.kind ?? '';
  if (type === 'started') return kind === 'userTask';
  if (type === 'completed' || type === 'passed') return TASK_KINDS.has(kind) || EVENT_KINDS.has(kind);
  if (type === 'cancelled') return TASK_KINDS.has(kind);
  return !INTERNAL_TYPES.has(type);
}

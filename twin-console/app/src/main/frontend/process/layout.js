import { layoutProcess } from 'bpmn-auto-layout';
import { parse, text } from './round-trip.js';

/** Returns the model with a generated diagram of its first process. */
export async function autoLayout(xml) {
  // The library follows the flows by <incoming> and <outgoing>, which a file need not have.
  const linked = parse(xml);
  linked.querySelectorAll('incoming, outgoing').forEach((link) => link.remove());
  const byId = new Map([...linked.querySelectorAll('[id]')].map((element) => [element.id, element]));
  for (const flow of linked.querySelectorAll('sequenceFlow')) {
    for (const [end, name] of Object.entries({ sourceRef: 'outgoing', targetRef: 'incoming' })) {
      const link = linked.createElementNS(flow.namespaceURI, name);
      link.textContent = flow.id;
      byId.get(flow.getAttribute(end))?.append(link);
    }
  }
  const drawn = parse(await layoutProcess(text(linked)));
  const model = parse(xml);
  model.documentElement.append(...drawn.querySelectorAll('BPMNDiagram'));
  return text(model);
}

import { is } from 'bpmn-js/lib/util/ModelUtil';

const COMMAND = 'chancery.insert';
/** The length of the flows before and after an inserted shape. The first may have a label. */
const GAP = 60;

const flows = (connections) => connections.filter((one) => is(one, 'bpmn:SequenceFlow'));

/** Returns the flow in which a step after this element belongs, if any. A gateway gets a new branch unless it merges. */
export function flowAfter(element) {
  if (is(element, 'bpmn:SequenceFlow')) return element;
  const outgoing = flows(element.outgoing);
  const branches = is(element, 'bpmn:Gateway') && flows(element.incoming).length < 2;
  return outgoing.length === 1 && !branches ? outgoing[0] : undefined;
}

function longestSegment({ waypoints }) {
  const segments = waypoints.slice(1).map((to, at) => {
    const from = waypoints[at];
    return { from, to, length: Math.hypot(to.x - from.x, to.y - from.y) };
  });
  return segments.reduce((longest, one) => (one.length > longest.length ? one : longest));
}

/** Inserts a shape into a sequence flow and moves the rest of the diagram aside, as one undo step. */
class Insertion {
  static $inject = ['commandStack', 'modeling', 'spaceTool', 'canvas', 'elementRegistry', 'eventBus'];

  constructor(commandStack, modeling, spaceTool, canvas, elements, eventBus) {
    Object.assign(this, { commandStack, modeling, spaceTool, canvas, elements, eventBus });
    commandStack.register(COMMAND, { preExecute: ({ shape, flow }) => this.split(flow, shape) });
  }

  insert(shape, flow) {
    this.commandStack.execute(COMMAND, { shape, flow });
    // Scrolls to the shape, selects it and starts editing its name, as for an appended one.
    this.eventBus.fire('autoPlace.end', { source: flow.source, shape });
  }

  split(flow, shape) {
    const needed = shape.width + 2 * GAP;
    this.makeRoom(flow, needed);
    const { from, to, length } = longestSegment(flow);
    const along = (distance) => {
      const at = (axis) => Math.round(from[axis] + ((to[axis] - from[axis]) * distance) / length);
      return { x: at('x'), y: at('y') };
    };
    this.modeling.createShape(shape, along(Math.min(needed, length) / 2), flow);
    if (flow.label) {
      const { x, y, width, height } = flow.label;
      const middle = along(GAP / 2);
      this.modeling.moveShape(flow.label, { x: Math.round(middle.x - width / 2 - x), y: Math.round(middle.y - height - 6 - y) });
    }
  }

  makeRoom(flow, needed) {
    const { from, to, length } = longestSegment(flow);
    const missing = Math.ceil(needed - length);
    if (missing <= 0) return;
    const [axis, direction] = Math.abs(to.x - from.x) >= Math.abs(to.y - from.y) ? ['x', 'e'] : ['y', 's'];
    const start = (from[axis] + to[axis]) / 2;
    const root = this.canvas.findRoot(flow);
    const plane = this.elements.filter((element) => this.canvas.findRoot(element) === root);
    const { movingShapes, resizingShapes } = this.spaceTool.calculateAdjustments(plane, axis, missing, start);
    this.modeling.createSpace(movingShapes, resizingShapes, { x: 0, y: 0, [axis]: missing }, direction, start);
  }
}

export default { insertion: ['type', Insertion] };

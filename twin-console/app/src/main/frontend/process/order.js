const LISTS = ['rootElements', 'flowElements', 'laneSets', 'lanes', 'childLaneSet'];

const within = (element) => [element, ...LISTS.flatMap((list) => element[list] ?? []).flatMap(within)];

/**
 * bpmn-js puts moved elements last, but a gateway evaluates its flows in file order.
 *
 * @returns a function that restores the current order, with new elements at the end
 */
export function keepOrder(definitions) {
  const lists = () => within(definitions).flatMap((owner) => ['flowElements', 'flowNodeRef'].map((name) => [owner[name] ?? [], name]));
  const ranks = { flowElements: new Map(), flowNodeRef: new Map() };
  // Matches by identity if the id changed, and by id if the type changed.
  lists().forEach(([list, name]) => list.forEach((element, rank) => ranks[name].set(element, rank).set(element.id, rank)));
  return () => {
    for (const [list, name] of lists()) {
      const rank = (element) => ranks[name].get(element) ?? ranks[name].get(element.id) ?? Number.MAX_SAFE_INTEGER;
      list.sort((one, other) => rank(one) - rank(other));
    }
  };
}

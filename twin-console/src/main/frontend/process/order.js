const LISTS = ['rootElements', 'flowElements', 'laneSets', 'lanes', 'childLaneSet'];

const within = (element) => [element, ...LISTS.flatMap((list) => element[list] ?? []).flatMap(within)];

/**
 * bpmn-js lists what was moved last, but a gateway asks its flows in the order of the file.
 * @returns what brings all into the order that it has now, and new elements behind them
 */
export function keepOrder(definitions) {
  const lists = () => within(definitions).flatMap((owner) => ['flowElements', 'flowNodeRef'].map((name) => [owner[name] ?? [], name]));
  const ranks = { flowElements: new Map(), flowNodeRef: new Map() };
  // By itself if its id was changed, by its id if its type was.
  lists().forEach(([list, name]) => list.forEach((element, rank) => ranks[name].set(element, rank).set(element.id, rank)));
  return () => {
    for (const [list, name] of lists()) {
      const rank = (element) => ranks[name].get(element) ?? ranks[name].get(element.id) ?? Number.MAX_SAFE_INTEGER;
      list.sort((one, other) => rank(one) - rank(other));
    }
  };
}

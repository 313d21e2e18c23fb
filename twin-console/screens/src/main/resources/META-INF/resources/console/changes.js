// Synchronises the two panes of SideBySideDiff. Imported on demand.

/** Task names are unreadable below this zoom. */
const READABLE = 0.65;
const AROUND = 90;

/** Each pane's diagram once it is rendered, or undefined if it has none. */
async function diagramsOf(pair) {
  const diagrams = [...pair.children].map((half) => half.querySelector('chancery-diagram'));
  await Promise.allSettled(diagrams.map((diagram) => diagram?.drawn));
  return diagrams.map((diagram) => (diagram?.viewer ? diagram : undefined));
}

/** Centres the elements at a readable zoom: all if they fit, otherwise the first. */
function centre(diagram, elements) {
  const canvas = diagram.viewer.get('canvas');
  const root = canvas.findRoot(elements[0]);
  if (root && root !== canvas.getRootElement()) canvas.setRootElement(root);
  elements = elements.filter((one) => canvas.findRoot(one) === root);
  const corners = elements.flatMap(
    (one) => one.waypoints ?? [one, { x: one.x + one.width, y: one.y + one.height }],
  );
  const [xs, ys] = [corners.map(({ x }) => x), corners.map(({ y }) => y)];
  const [left, right, top, bottom] = [Math.min(...xs), Math.max(...xs), Math.min(...ys), Math.max(...ys)];
  if (!Number.isFinite(left + right + top + bottom)) return;
  const { width, height } = canvas.viewbox().outer;
  const fitting = Math.min(1, width / (right - left + 2 * AROUND), height / (bottom - top + 2 * AROUND));
  if (fitting < READABLE && elements.length > 1) return centre(diagram, elements.slice(0, 1));
  const scale = Math.min(0.85, Math.max(READABLE, fitting));
  diagram.zoomed = true;
  canvas.viewbox({
    x: (left + right - width / scale) / 2,
    y: (top + bottom - height / scale) / 2,
    width: width / scale,
    height: height / scale,
  });
}

const marked = (diagram) =>
  (diagram?.marked ?? []).map(([id]) => diagram.viewer.get('elementRegistry').get(id)).filter((one) => one.parent);

function follow(leader, follower) {
  leader.viewer.on('canvas.viewbox.changed', () => {
    const canvas = follower.viewer?.get('canvas');
    if (!canvas || leader.following || follower.offsetWidth === 0) return;
    const shown = leader.viewer.get('canvas').getRootElement();
    const plane = shown === leader.top ? follower.top : canvas.findRoot(shown.id);
    if (!plane) return; // only the leader's revision has this subprocess
    follower.following = true;
    if (plane !== canvas.getRootElement()) canvas.setRootElement(plane);
    follower.following = false;
    const { x, y, width, height } = leader.viewer.get('canvas').viewbox();
    const own = canvas.viewbox();
    follower.zoomed = leader.zoomed;
    if (!(Math.abs(own.x - x) + Math.abs(own.y - y) + Math.abs(own.width - width) > 1)) return;
    follower.following = true;
    canvas.viewbox({ x, y, width, height });
    follower.following = false;
  });
}

/** Links the diagrams' panning and zooming, starting at a highlighted change. Also links table scrolling. */
export async function keepInStep(pair) {
  const halves = [...pair.children];
  halves.forEach((half, side) => {
    half.addEventListener(
      'scroll',
      ({ target }) => {
        const twin = find(halves[1 - side], target.dataset.decision);
        if (twin?.matches('.decision-table') && half.matches(':hover, :focus-within')) {
          twin.scrollLeft = target.scrollLeft;
        }
      },
      true,
    );
    for (const table of half.querySelectorAll('.decision-table')) {
      const cell = table.querySelector(':is(td, th)[data-tone]');
      if (cell) table.scrollLeft = cell.offsetLeft + cell.offsetWidth - table.clientWidth + 8;
    }
  });
  const [before, after] = await diagramsOf(pair);
  if (before && after) {
    follow(before, after);
    follow(after, before);
  }
  const first = [after, before].find((diagram) => marked(diagram).length > 0);
  if (first) centre(first, marked(first));
  halves.forEach((half) => (half.dataset.ready = ''));
}

function find(half, id) {
  return [...half.querySelectorAll('[data-rule], [data-decision], [data-column], [data-field]')].find(
    ({ dataset }) => id && [dataset.rule, dataset.decision, dataset.column, dataset.field].includes(id),
  );
}

/** @param {string[]} ids an element's ids in the earlier and later revision; empty where it is absent */
export async function goTo(pair, ids) {
  const diagrams = await diagramsOf(pair);
  pair.querySelectorAll('.is-sought').forEach((one) => one.classList.remove('is-sought'));
  let place = pair;
  [...pair.children].forEach((half, side) => {
    const elements = diagrams[side]?.viewer.get('elementRegistry');
    const element = ids[side] && elements?.get(ids[side]);
    if (element) {
      centre(diagrams[side], [element]);
      elements.getGraphics(element).classList.add('is-sought');
      place = half;
    }
    const line = find(half, ids[side]);
    if (line) {
      line.classList.add('is-sought');
      place = line.querySelector('td[data-tone]') ?? line;
      place.scrollIntoView({ block: 'nearest', inline: 'nearest' });
    }
  });
  place.scrollIntoView({ block: place === pair || diagrams.some(Boolean) ? 'nearest' : 'center', inline: 'nearest' });
}

import { code, facts, make, notice } from './dom.js';
import { ToldClock } from './toldclock.js';

/* Renders a case's deadlines, recomputed from the records in its proof page. */

/**
 * @param {import('./casereport.js').CaseReport} told
 * @returns {Node[]} none if the case has no clock
 */
export function clockReport(told) {
  const { say } = told;
  const clock = new ToldClock();
  const objected = told.records().filter(({ transitions, time }) => !clock.follows(transitions, time));
  if (!clock.dates && objected.length === 0) return [];
  const verdict =
    objected.length > 0
      ? notice('problem', say('clock.wrong'), say('clock.wrong.text', objected.map(({ index }) => index).join(say('list.and'))))
      : make('p', { textContent: say('clock.follows') });
  verdict.removeAttribute('data-verdict'); // the verdict refers to the proofs, which are valid even if the office miscalculated
  const counted = clock.dates ? [facts([...dates(clock, told), ...calendar(clock.lastDates, say)])] : [];
  return [make('section', { className: 'recount' }, [make('h2', { textContent: say('clock') }), verdict, ...counted])];
}

function dates({ dates: counted, pauses }, told) {
  const { say } = told;
  return [
    ...['promised', 'statutory'].map((limit) => [say(`case.${limit}`), told.at(counted[limit])]),
    ...pauses.map(({ ground, from, until }) => [
      say('clock.pause', told.coded('pause', ground)),
      say('clock.pause.span', told.at(from), told.at(until)),
    ]),
  ];
}

function calendar(told, say) {
  const unusual = ['off', 'work'].filter((kind) => Array.isArray(told[kind]));
  const years = told.calendar?.constructor === Object ? Object.entries(told.calendar) : [];
  const shown = (value) => (typeof value === 'string' ? value : '–');
  return [
    ...unusual.map((kind) => [say(`clock.${kind}`), told[kind].map(shown).join(say('list.and'))]),
    ...years.map(([year, hash]) => [say('clock.calendar', year), code(shown(hash))]),
  ];
}

import { code, facts, make, notice } from './dom.js';
import { SlaClockVerifier } from './sla-clock.js';

/* Renders a case's deadlines, recomputed from the records in its proof page. */

/**
 * @param {import('./case-report.js').CaseReport} source
 * @returns {Node[]} none if the case has no clock
 */
export function clockReport(source) {
  const { say } = source;
  const clock = new SlaClockVerifier();
  const objected = source.records().filter(({ transitions, time }) => !clock.follows(transitions, time));
  if (!clock.dates && objected.length === 0) return [];
  const verdict =
    objected.length > 0
      ? notice('problem', say('clock.wrong'), say('clock.wrong.text', objected.map(({ index }) => index).join(say('list.and'))))
      : make('p', { textContent: say('clock.follows') });
  verdict.removeAttribute('data-verdict'); // the verdict refers to the proofs, which are valid even if the office miscalculated
  const counted = clock.dates ? [facts([...dates(clock, source), ...calendar(clock.lastDates, say)])] : [];
  return [make('section', { className: 'recount' }, [make('h2', { textContent: say('clock') }), verdict, ...counted])];
}

function dates({ dates: counted, pauses }, source) {
  const { say } = source;
  return [
    ...['promised', 'statutory'].map((limit) => [say(`case.${limit}`), source.at(counted[limit])]),
    ...pauses.map(({ ground, from, until }) => [
      say('clock.pause', source.coded('pause', ground)),
      say('clock.pause.span', source.at(from), source.at(until)),
    ]),
  ];
}

function calendar(source, say) {
  const unusual = ['off', 'work'].filter((kind) => Array.isArray(source[kind]));
  const years = source.calendar?.constructor === Object ? Object.entries(source.calendar) : [];
  const shown = (value) => (typeof value === 'string' ? value : '–');
  return [
    ...unusual.map((kind) => [say(`clock.${kind}`), source[kind].map(shown).join(say('list.and'))]),
    ...years.map(([year, hash]) => [say('clock.calendar', year), code(shown(hash))]),
  ];
}

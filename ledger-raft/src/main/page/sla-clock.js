import { dayOf, instant, offsets, period, timeOfDay, RecordedCalendar } from './recorded-calendar.js';

/*
 * Replays a case's legal clock from its public records and recomputes its deadlines (ADR 0033). Must match
 * SlaClockVerifier rule by rule.
 */

/** An upper bound on transaction duration and on clock skew between members. */
const LEEWAY = 10 * 60_000;

const MAX_REASONS = 32;

const text = (value) => (typeof value === 'string' ? value : '');
const members = (value) => (value?.constructor === Object ? value : {});
const days = (value) => new Set(Array.isArray(value) ? value.map((day) => dayOf(text(day))) : []);

function need(fits) {
  if (!fits) throw new RangeError('it fits nothing that was told before');
}

export class SlaClockVerifier {
  /** @type {{promised: number, statutory: number}|undefined} the recomputed deadlines; undefined without a clock */
  dates;

  /** @type {{ground: string, from: number, until: number}[]} since it was last started */
  pauses = [];

  /** The last transition that recorded deadlines. */
  lastDates = {};

  /**
   * Applies one record's transitions for the case.
   *
   * @param {string} time the record's time
   * @returns whether their clock data matches the recomputation
   */
  follows(transitions, time) {
    this.sound = true;
    for (const transition of transitions) {
      try {
        this.take(transition, time);
      } catch (error) {
        if (!(error instanceof RangeError)) throw error;
        this.sound = false;
      }
    }
    this.hold(!this.datesOwed);
    this.datesOwed = false;
    return this.sound;
  }

  take(transition, time) {
    const act = {
      'clock-started': this.start,
      'clock-paused': this.pause,
      'clock-resumed': this.resume,
      'clock-lapsed': this.resume,
      'clock-extended': this.extend,
      'clock-escalated': this.escalate,
      'clock-stopped': this.stop,
      deadlines: this.terms && this.count, // the deadlines of a case without a clock cannot be recomputed
      __proto__: null,
    }[text(transition.type)];
    need(!act || !this.stopped || act === this.start || !this.terms);
    act?.call(this, transition, instant(text(time)));
  }

  hold(lawful) {
    this.sound &&= lawful;
  }

  start(transition, recorded) {
    const listed = Object.entries(members(transition.grounds));
    need(listed.length <= MAX_REASONS);
    this.terms = {
      from: instant(text(transition.from)),
      offset: offsets(text(transition.zone)),
      closing: timeOfDay(text(transition.closing)),
      promised: period(text(transition.promised)),
      statutory: period(text(transition.statutory)),
      extension: text(transition.extension) === '' ? undefined : period(transition.extension),
      grounds: new Map(listed.map(([ground, longest]) => [ground, period(text(longest))])),
    };
    this.hold(this.terms.from <= recorded + LEEWAY);
    Object.assign(this, { dates: undefined, pauses: [], escalated: new Set(), datesOwed: true });
    Object.assign(this, { paused: false, justPaused: false, extended: false, stopped: false });
  }

  pause(transition, recorded) {
    need(this.dates && this.pauses.length < MAX_REASONS);
    const pause = { ground: text(transition.ground), from: instant(text(transition.from)), until: instant(text(transition.until)) };
    const listed = this.terms.grounds.has(pause.ground);
    this.hold(listed);
    this.hold(transition.automatic === true ? pause.ground === 'SUPPLEMENT' : this.pauses.every(({ ground }) => ground !== pause.ground));
    this.hold(!this.paused || pause.from > this.pauses.at(-1).until);
    this.hold(pause.from <= this.dates.statutory && Math.abs(pause.from - recorded) <= LEEWAY);
    this.pauses.push(pause);
    Object.assign(this, { paused: true, justPaused: listed, datesOwed: true });
  }

  resume(transition, recorded) {
    need(this.paused);
    const until = instant(text(transition.until));
    const last = this.pauses.at(-1);
    this.hold(until <= recorded + LEEWAY && until <= last.until);
    this.datesOwed ||= until < last.until;
    last.until = Math.min(until, last.until);
    this.paused = false;
  }

  stop() {
    this.stopped = true;
  }

  extend(transition, recorded) {
    need(this.dates);
    this.hold(!this.extended && this.terms.extension !== undefined && recorded - LEEWAY <= this.dates.statutory);
    Object.assign(this, { extended: true, datesOwed: true });
  }

  escalate({ limit }, recorded) {
    need(this.dates && (limit === 'PROMISED' || limit === 'STATUTORY'));
    this.hold(!this.escalated.has(limit) && recorded + LEEWAY >= this.dates[limit.toLowerCase()]);
    this.escalated.add(limit);
  }

  count(transition) {
    const { terms, pauses } = this;
    Object.assign(this, { lastDates: transition, datesOwed: false });
    const calendar = new RecordedCalendar(terms, days(transition.off), days(transition.work));
    if (this.justPaused) {
      this.justPaused = false;
      const pause = pauses.at(-1);
      const latest = calendar.end(pause.from, terms.grounds.get(pause.ground), []);
      this.hold(!this.paused || pause.until === latest);
      pause.until = Math.min(pause.until, latest);
    }
    const more = (this.extended && terms.extension?.days) || 0;
    const statutory = calendar.end(terms.from, { ...terms.statutory, days: terms.statutory.days + more }, pauses);
    const promised = Math.min(calendar.end(terms.from, terms.promised, pauses), statutory);
    this.dates = { promised, statutory };
    const stated = members(transition.facts);
    this.hold(instant(text(stated.promised)) === promised && instant(text(stated.statutory)) === statutory);
  }
}

/*
 * Counts days by the calendar in a record, as RecordedCalendar does. Times are epoch milliseconds and days are epoch
 * days. Malformed or out-of-range input throws a RangeError.
 */

const DAY = 86_400_000;

/** Bounds the computation, whatever a record contains. */
const MAX_DAYS = 15_000;

function unreadable() {
  throw new RangeError('a record tells what cannot be counted');
}

export function instant(text) {
  const time = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?Z$/.test(text) ? Date.parse(text) : NaN;
  // browsers roll 30 February over into March
  return new Date(time).toISOString().slice(0, 19) === text.slice(0, 19) ? time : unreadable();
}

export const dayOf = (text) => instant(`${text}T00:00:00Z`) / DAY;

/** @returns milliseconds since midnight */
export const timeOfDay = (text) => instant(`1970-01-01T${text.length === 5 ? `${text}:00` : text}Z`);

/** Parses a recorded period, such as 3 WORKING, 15 CALENDAR or 15 ROLLED. */
export function period(text) {
  const [, days, kind] = /^([1-9]\d{0,3}) (WORKING|CALENDAR|ROLLED)$/.exec(text) ?? unreadable();
  return { days: Number(days), kind };
}

/** @returns {(time: number) => number} the zone's UTC offset at a given time */
export function offsets(zone) {
  const format = new Intl.DateTimeFormat('en-US', { timeZone: zone === 'Z' ? 'UTC' : zone, timeZoneName: 'longOffset' });
  return (time) => {
    const [, sign, ...parts] = /GMT(?:([+-])(\d\d):(\d\d)(?::(\d\d))?)?$/.exec(format.format(time)) ?? unreadable();
    return (sign === '-' ? -1000 : 1000) * parts.reduce((sum, part) => sum * 60 + Number(part ?? 0), 0);
  };
}

export class RecordedCalendar {
  /**
   * @param {Set<number>} off holidays that fall on Monday to Friday
   * @param {Set<number>} work Saturdays and Sundays that are working days
   */
  constructor({ offset, closing }, off, work) {
    Object.assign(this, { offset, closing, off, work });
  }

  end(from, { days, kind }, pauses) {
    let left = days;
    const first = Math.floor((from + this.offset(from)) / DAY) + 1;
    const last = this.running(first, pauses, (day) => (kind !== 'WORKING' || this.isWorked(day)) && --left === 0);
    return this.close(this.running(last, pauses, (day) => kind !== 'ROLLED' || this.isWorked(day)));
  }

  /** Returns the first matching day, from this one on, at whose closing time the clock is running. */
  running(first, pauses, wanted) {
    for (let day = first; day < first + MAX_DAYS; day++) {
      const close = pauses.length > 0 && this.close(day);
      if (pauses.every(({ from, until }) => close < from || close > until) && wanted(day)) return day;
    }
    return unreadable();
  }

  isWorked(day) {
    return [0, 6].includes(new Date(day * DAY).getUTCDay()) ? this.work.has(day) : !this.off.has(day);
  }

  /** In a daylight saving overlap, uses the earlier time. In a gap, moves forward by the length of the gap. */
  close(day) {
    const local = day * DAY + this.closing;
    const [before, after] = [this.offset(local - DAY), this.offset(local + DAY)];
    return local - ([before, after].find((each) => this.offset(local - each) === each) ?? before);
  }
}

/*
 * Counts days by the calendar that a record tells, as org.chancery.ledger.RecordedCalendar does. Moments are milliseconds since
 * 1970, days are counted from then. What cannot be read or counted throws a RangeError.
 */

const DAY = 86_400_000;

/** Whatever a record says, nobody counts further. */
const MOST = 15_000;

function unreadable() {
  throw new RangeError('a record tells what cannot be counted');
}

export function instant(text) {
  const time = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?Z$/.test(text) ? Date.parse(text) : NaN;
  // browsers take 30 February for a day of March
  return new Date(time).toISOString().slice(0, 19) === text.slice(0, 19) ? time : unreadable();
}

export const dayOf = (text) => instant(`${text}T00:00:00Z`) / DAY;

/** @returns milliseconds since midnight */
export const timeOfDay = (text) => instant(`1970-01-01T${text.length === 5 ? `${text}:00` : text}Z`);

/** A period as records write it: 3 WORKING, 15 CALENDAR, 15 ROLLED. */
export function period(text) {
  const [, days, kind] = /^([1-9]\d{0,3}) (WORKING|CALENDAR|ROLLED)$/.exec(text) ?? unreadable();
  return { days: Number(days), kind };
}

/** @returns {(time: number) => number} by how much clocks of this zone are ahead of UTC at a moment */
export function offsets(zone) {
  const format = new Intl.DateTimeFormat('en-US', { timeZone: zone === 'Z' ? 'UTC' : zone, timeZoneName: 'longOffset' });
  return (time) => {
    const [, sign, ...parts] = /GMT(?:([+-])(\d\d):(\d\d)(?::(\d\d))?)?$/.exec(format.format(time)) ?? unreadable();
    return (sign === '-' ? -1000 : 1000) * parts.reduce((sum, part) => sum * 60 + Number(part ?? 0), 0);
  };
}

export class ToldDays {
  /**
   * @param {Set<number>} off days from Monday to Friday on which nobody works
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

  /** Of the days, from this one on, at whose closing time the clock runs, the first that is wanted. */
  running(first, pauses, wanted) {
    for (let day = first; day < first + MOST; day++) {
      const close = pauses.length > 0 && this.close(day);
      if (pauses.every(({ from, until }) => close < from || close > until) && wanted(day)) return day;
    }
    return unreadable();
  }

  isWorked(day) {
    return [0, 6].includes(new Date(day * DAY).getUTCDay()) ? this.work.has(day) : !this.off.has(day);
  }

  /** Where clocks are put back it is the earlier of two such times; where they skip it, that much later. */
  close(day) {
    const local = day * DAY + this.closing;
    const [before, after] = [this.offset(local - DAY), this.offset(local + DAY)];
    return local - ([before, after].find((each) => this.offset(local - each) === each) ?? before);
  }
}

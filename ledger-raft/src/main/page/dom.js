/* DOM helpers. Text is never inserted as HTML. */

/* Invisible characters that can alter the display, as in TextSanitizer. Line breaks are kept. */
const INVISIBLE = /(?!\n)[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]/gu;

/** Escapes invisible characters in untrusted text, such as bidirectional overrides. */
export const sanitize = (text) => text.replace(INVISIBLE, (c) => `\\u${c.codePointAt(0).toString(16).padStart(4, '0')}`);

const TEXT_PROPERTIES = ['textContent', 'title'];

export function make(tag, properties = {}, children = []) {
  const element = Object.assign(document.createElement(tag), properties);
  for (const name of TEXT_PROPERTIES.filter((each) => typeof properties[each] === 'string')) element[name] = sanitize(properties[name]);
  element.append(...children.map((child) => (typeof child === 'string' ? sanitize(child) : child)));
  return element;
}

/** Returns a message formatter for one language. Arguments are inserted literally, in a single pass. */
export const messageFormatter = (words) => (key, ...values) =>
  (words[key] ?? key).replace(/\{(\d)\}/g, (place, i) => values[i] ?? place);

export function notice(kind, title, ...texts) {
  const box = make('div', { className: `notice notice-${kind}` }, [
    make('p', { className: 'notice-title', textContent: title }),
    ...texts.filter(Boolean).map((text) => make('p', { textContent: text })),
  ]);
  box.setAttribute('data-verdict', kind);
  return box;
}

/** Renders a technical value. */
export const code = (text) => make('code', { textContent: text });

/** @param {[string|Node, string|Node][]} entries name and value */
export function facts(entries) {
  const list = make('dl', { className: 'facts' });
  for (const [name, value] of entries) {
    const shown = typeof value === 'string' ? make('span', { textContent: value }) : value;
    list.append(make('div', {}, [make('dt', {}, [name]), make('dd', {}, [shown])]));
  }
  return list;
}

/** @param named whether to include the time zone's name */
export const moment = (time, locale, zone, named = false) =>
  new Intl.DateTimeFormat(locale, {
    year: 'numeric',
    month: 'long',
    day: 'numeric',
    hour: '2-digit',
    minute: '2-digit',
    second: '2-digit',
    hourCycle: 'h23',
    timeZone: zone,
    timeZoneName: named ? 'long' : undefined,
  }).format(new Date(time));

/** Returns the zone's display name and IANA id. */
export function zoneName(time, locale, zone) {
  const format = new Intl.DateTimeFormat(locale, { timeZone: zone, timeZoneName: 'long' });
  const name = format.formatToParts(new Date(time)).find(({ type }) => type === 'timeZoneName').value;
  return `${name} (${format.resolvedOptions().timeZone})`;
}

/** Falls back to UTC if the browser does not know the zone. This is safe because the zone is always displayed. */
export function knownZone(zone) {
  try {
    return new Intl.DateTimeFormat('en', { timeZone: zone }).resolvedOptions().timeZone;
  } catch {
    return 'UTC';
  }
}

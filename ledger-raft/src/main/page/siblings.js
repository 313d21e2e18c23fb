import { renamed } from './note.js';

/* The logs of one group, a main ledger and its shards: see org.chancery.ledger.verify.SiblingLogs. */

const nameOf = (log) => log.slice(log.lastIndexOf('/') + 1);

/** Whether the other one is this log, or is named as a ledger beside it. */
export const covers = (log, other) =>
  log === other ||
  (/^[a-z][a-z0-9-]{0,30}$/.test(nameOf(other)) && other === log.slice(0, log.lastIndexOf('/') + 1) + nameOf(other));

/**
 * The trusted keys; for a shard that has none of its own among them, also its main ledger's under its name. Each key of this
 * log tells as `sources` the trusted keys that it is, and as `shard` its shard's name if it was borrowed.
 */
export async function keysFor(trusted, origin) {
  const beside = trusted.filter(({ name }) => covers(name, origin));
  const named = await Promise.all(beside.map((key) => (key.name === origin ? key : renamed(key, origin))));
  const own = trusted.some(({ name }) => name === origin);
  const all = own ? trusted : [...trusted, ...named.map((key) => ({ ...key, shard: nameOf(origin) }))];
  return all.map((key) => ({ ...key, sources: beside.filter((known, i) => named[i].text === key.text) }));
}

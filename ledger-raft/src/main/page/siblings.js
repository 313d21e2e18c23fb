import { renamed } from './note.js';

/* The logs of one group: a main ledger and its shards. See SiblingLogs. */

const nameOf = (log) => log.slice(log.lastIndexOf('/') + 1);

/** Whether the other origin names this log or a sibling. */
export const covers = (log, other) =>
  log === other ||
  (/^[a-z][a-z0-9-]{0,30}$/.test(nameOf(other)) && other === log.slice(0, log.lastIndexOf('/') + 1) + nameOf(other));

/**
 * Returns the trusted keys. A shard without a trusted key of its own inherits the main ledger's, renamed. On each key
 * of this log, `sources` lists the trusted keys that it equals, and `shard` names the shard if it is inherited.
 */
export async function keysFor(trusted, origin) {
  const beside = trusted.filter(({ name }) => covers(name, origin));
  const named = await Promise.all(beside.map((key) => (key.name === origin ? key : renamed(key, origin))));
  const own = trusted.some(({ name }) => name === origin);
  const all = own ? trusted : [...trusted, ...named.map((key) => ({ ...key, shard: nameOf(origin) }))];
  return all.map((key) => ({ ...key, sources: beside.filter((known, i) => named[i].text === key.text) }));
}

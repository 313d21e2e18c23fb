/* The trust register, as the checker page carries it. Times are in seconds. */

/** Its message is the code of a reason, as in Refusal.java. */
export class Refusal extends Error {}

export function check(condition, reason) {
  if (!condition) throw new Refusal(reason);
}

export function findIssuer(issuers, url) {
  const issuer = issuers.find((known) => known.url === url);
  check(issuer, 'unknown-issuer');
  return issuer;
}

/** How long a status list, or this page's copy of the register, may be used. */
export const MAX_AGE = 7 * 86400;

export function covers(issuer, time) {
  const day = Math.floor(time / 86400);
  return day >= issuer.from && day <= issuer.until;
}

export function mayIssue(issuer, vct, time) {
  return covers(issuer, time) && issuer.mayIssue.some((type) => type === '*' || type === vct);
}

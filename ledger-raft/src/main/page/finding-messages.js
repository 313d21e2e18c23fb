import english from '../resources/org/chancery/ledger/findings_en.properties';
import chinese from '../resources/org/chancery/ledger/findings_zh_CN.properties';
import { properties } from './model.js';

/* Formats witnesses' findings with the bundles of FindingMessages, which the build embeds. */

const FINDINGS = { en: properties(english), 'zh-CN': properties(chinese) };
const SEVERAL = new Set(['element', 'fact', 'org', 'rule']);

/**
 * Returns a finding's message as text fragments and terms.
 *
 * @returns {(string|{kind: string, value: string, each: string[], org: string})[]|undefined} undefined for an unknown
 *   code
 */
function wording(language, { code, element, details }) {
  if (code.startsWith('what.')) return undefined;
  return FINDINGS[language]
    .get(code)
    ?.split(/(\{[a-zA-Z]+(?::[a-z]+)?\})/)
    .filter(Boolean)
    .map((piece) => {
      const [, name, kind = 'value'] = /^\{([a-zA-Z]+)(?::([a-z]+))?\}$/.exec(piece) ?? [];
      if (name === undefined) return piece;
      if (name === 'element') return term('element', element, '');
      return details.has(name) ? term(kind, details.get(name), details.get(`${name}Org`) ?? '') : `{${name}}`;
    });
}

/** Returns the short title by which another finding refers to this one; undefined for an unknown code. */
export const findingTitle = (language, code) => FINDINGS[language].get(`what.${code}`);

const term = (kind, value, org) => ({ kind, value, each: SEVERAL.has(kind) ? value.split(', ') : [value], org });

/** Returns the localised message if its English form equals the signed reason, and otherwise the signed reason. */
export function sentence(language, finding) {
  const signed = wording('en', finding)?.map((piece) => piece.value ?? piece).join('');
  return (signed === finding.reason && wording(language, finding)) || [finding.reason];
}

import chinese from 'bpmn-js-i18n/translations/zn.js';

/** The libraries ask by their English text, and not always in the same case. */
const keyOf = (english) => english.toLowerCase().replace(/[^a-z0-9]+/g, '-').replace(/^-|-$/g, '');

/** The function `translate` of bpmn-js. It takes the keys of our own texts too. */
export function translator({ language, words }) {
  const known = new Map(language === 'en' ? [] : Object.entries(chinese).map(([english, text]) => [keyOf(english), text]));
  const ours = new Map(Object.entries(words));
  return (asked, values = {}) => {
    if (typeof asked !== 'string') return asked;
    const text = ours.get(asked) ?? ours.get(`library.${keyOf(asked)}`) ?? known.get(keyOf(asked)) ?? asked;
    return text.replace(/{(\w+)}/g, (whole, name) => values[name] ?? whole);
  };
}

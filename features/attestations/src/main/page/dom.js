/* Builds elements, and words them with what AttestationScreenContext.scriptTexts provides. */

export function h(tag, properties = {}, ...children) {
  const element = Object.assign(document.createElement(tag), properties);
  element.append(...children.flat().filter(Boolean));
  return element;
}

export function notice(kind, title, ...content) {
  const role = kind === 'problem' ? 'alert' : 'status';
  return h('div', { className: `notice notice-${kind}`, role, tabIndex: -1 }, h('p', { className: 'notice-title' }, title), ...content);
}

export function createWords({ texts, types, language }) {
  const t = (key, ...values) => texts[key].replace(/\{(\d)\}/g, (any, index) => values[index]);
  const find = (vct, key) => (Object.hasOwn(types, vct) && Object.hasOwn(types[vct], key) ? types[vct][key] : undefined);
  const label = (vct, name) => find(vct, `field.${name}`) ?? name;
  function value(vct, name, content) {
    if (Array.isArray(content)) return content.map((item) => value(vct, name, item)).join(t('wallet.separator'));
    if (typeof content === 'boolean') return t(`wallet.${content}`);
    if (content && typeof content === 'object') return Object.entries(content).map(([key, cell]) => value(vct, key, cell)).join(' ');
    return find(vct, `option.${name}.${content}`) ?? String(content ?? '');
  }
  /** Returns the claims as entries in the document's order. A credential has them in any order. */
  function sort(vct, claims) {
    const order = (find(vct, 'order') ?? '').split(',');
    return Object.entries(claims).sort(([one], [other]) => order.indexOf(one) - order.indexOf(other));
  }
  return {
    t,
    sort,
    label,
    value,
    title: (vct) => find(vct, 'title') ?? vct,
    predicate: (vct, name) => (name === 'valid' ? t('wallet.predicate.valid') : (find(vct, `predicate.${name}`) ?? name)),
    time: (seconds) => new Date(seconds * 1000).toLocaleString(language, { dateStyle: 'medium', timeStyle: 'long' }),
    facts: (vct, claims) =>
      h('dl', { className: 'claims' }, sort(vct, claims).flatMap(([name, content]) => [
        h('dt', {}, label(vct, name)),
        h('dd', { translate: false }, value(vct, name, content)),
      ])),
  };
}

// Fills a form with example data. Only a demo loads this module.

const isBlank = (value) => value === undefined || value === null || value === false || value.length === 0;

/** A plausible value for a required field that no scenario fills in. */
function invent({ type, label, values, validate, properties }) {
  const first = values?.[0]?.value;
  const today = new Date().toISOString().slice(0, 10);
  const byType = { number: validate.min ?? 1, checkbox: true, checklist: [first], taglist: [first], datetime: today, filepicker: null };
  return type in byType ? byType[type] : (first ?? properties?.example ?? label);
}

/** @param {string} values JSON of values by field key */
export function fill(host, values) {
  const data = { ...host.form._getState().data, ...JSON.parse(values) };
  for (const field of host.fields().filter((one) => !host.listOf(one))) {
    const [choice, option] = field.properties?.requiredIf?.split('=') ?? [];
    const required = field.validate?.required || (choice && data[choice] === option);
    if (required && isBlank(data[field.key])) data[field.key] = invent({ validate: {}, ...field });
  }
  host.form._setState({ data, errors: {} });
  return new Promise((rendered) => setTimeout(rendered));
}

// Fills a form with example data. Only a demo loads this module.

const isBlank = (value) => value === undefined || value === null || value === false || value.length === 0;

/** A plausible value for a required field that no scenario fills in. */
function invent({ type, label, values, validate, properties }) {
  const first = values?.[0]?.value;
  const today = new Date().toISOString().slice(0, 10);
  const byType = { number: validate.min ?? 1, checkbox: true, checklist: [first], taglist: [first], datetime: today, filepicker: null };
  return type in byType ? byType[type] : (first ?? properties?.example ?? label);
}

/** Chooses a one-page PDF in a file field, and returns the field's value. */
function chooseFile(host, { key }) {
  const text = `BT /F1 18 Tf 72 760 Td (Example document: ${key}) Tj ET`;
  const objects = [
    '<</Type/Catalog/Pages 2 0 R>>',
    '<</Type/Pages/Kids[3 0 R]/Count 1>>',
    '<</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]/Contents 4 0 R/Resources<</Font<</F1 5 0 R>>>>>>',
    `<</Length ${text.length}>>\nstream\n${text}\nendstream`,
    '<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>',
  ];
  let body = '%PDF-1.4\n';
  let index = 'xref\n0 6\n0000000000 65535 f \n';
  objects.forEach((object, position) => {
    index += `${String(body.length).padStart(10, '0')} 00000 n \n`;
    body += `${position + 1} 0 obj\n${object}\nendobj\n`;
  });
  const pdf = `${body}${index}trailer\n<</Size 6/Root 1 0 R>>\nstartxref\n${body.length}\n%%EOF\n`;
  const reference = `files::example-${key}`;
  host.form.get('fileRegistry').setFiles(reference, [new File([pdf], 'example.pdf', { type: 'application/pdf' })]);
  return reference;
}

/** @param {string} values JSON of values by field key */
export function fill(host, values) {
  const data = { ...host.form._getState().data, ...JSON.parse(values) };
  for (const field of host.fields().filter((one) => !host.listOf(one))) {
    const [choice, option] = field.properties?.requiredIf?.split('=') ?? [];
    const required = field.validate?.required || (choice && data[choice] === option);
    if (!required || !isBlank(data[field.key])) continue;
    // A task may need one particular file, such as a sealed bid, so only an application gets an example.
    const isDocument = field.type === 'filepicker' && host.closest('.wizard');
    data[field.key] = isDocument ? chooseFile(host, field) : invent({ validate: {}, ...field });
  }
  host.form._setState({ data, errors: {} });
  return new Promise((rendered) => setTimeout(rendered));
}

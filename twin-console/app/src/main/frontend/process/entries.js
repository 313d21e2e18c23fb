import { SelectEntry, TextAreaEntry, TextFieldEntry } from '@bpmn-io/properties-panel';
import { Fragment, h } from '@bpmn-io/properties-panel/preact';
import { useEffect } from '@bpmn-io/properties-panel/preact/hooks';
import { useService } from 'bpmn-js-properties-panel';

/**
 * An entry of the properties panel.
 *
 * @param {{label: string, hint?: string, get: Function, set: Function, options?: object, lines?: boolean, validate?:
 *   Function}} field `options` maps values to labels; an unlisted current value is offered too, so that it stays
 *   visible and is kept
 */
export const entry = (id, field) => ({ id, field, component: Entry, isEdited: (input) => Boolean(input?.value) });

function Entry({ element, id, field }) {
  const debounce = useService('debounceInput');
  const t = useService('translate');
  const value = field.get() ?? '';
  const common = {
    element,
    id,
    label: field.label,
    description: field.hint,
    getValue: () => field.get() ?? '',
    setValue: (typed) => field.set(typed || undefined),
  };
  if (!field.options) {
    const Field = field.lines ? TextAreaEntry : TextFieldEntry;
    return Field({ ...common, debounce, validate: field.validate, monospace: field.lines, autoResize: true });
  }
  const options = [['', t('<none>')], ...Object.entries(field.options)];
  if (!options.some(([known]) => known === value)) options.push([value, value]);
  return SelectEntry({ ...common, getOptions: () => options.map(([value, label]) => ({ value, label })) });
}

/** Offers values in a text entry, which still accepts any other. */
export const suggesting = (original, values) => ({ ...original, values, original: original.component, component: Suggesting });

function Suggesting(props) {
  const list = `${props.id}-suggestions`;
  useEffect(() => document.getElementById(`bio-properties-panel-${props.id}`)?.setAttribute('list', list));
  const options = Object.keys(props.values).map((value) => h('option', { value }));
  return h(Fragment, {}, h('datalist', { id: list }, options), h(props.original, props));
}

/** Removes options from one of the library's select entries, unless the file currently uses them. */
export const without = (original, refused) => ({ ...original, refused, original: original.component, component: Narrowed });

function Narrowed(props) {
  const narrow = (node) => {
    const { options, value, children } = node?.props ?? {};
    if (options) node.props.options = options.filter((option) => option.value === value || !props.refused.includes(option.value));
    [children ?? []].flat().forEach(narrow);
  };
  const drawn = props.original(props);
  narrow(drawn);
  return drawn;
}

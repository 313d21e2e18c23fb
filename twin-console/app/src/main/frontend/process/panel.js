import { Group } from '@bpmn-io/properties-panel';
import { is, isAny } from 'bpmn-js/lib/util/ModelUtil';
import { entry, suggesting, without } from './entries.js';
import { property, setProperty } from './extension.js';
import { otherName } from './names.js';

/** After Camunda's provider and that of the templates. */
const LAST = 100;
const APPLICANT = '${applicant}';
const camunda = (...names) => names.map((name) => `CamundaPlatform__${name}`);

/** Hides what the engine rejects or ignores. Existing values stay in the file, and validation reports them. */
const HIDDEN_GROUPS = camunda(
  ...['Script', 'ConnectorInput', 'ConnectorOutput', 'FieldInjection', 'FormData', 'BusinessKey'],
  ...['CandidateStarter', 'Tasklist', 'StartInitiator'],
);
const HIDDEN_ENTRIES = /^(candidateUsers|assignee|.*TenantId|calledElementBusinessKey.*|delegateVariableMapping.*|.*-(fields|scriptFormat|scriptType))$/;
const UNSUPPORTED_OPTIONS = [
  [/^implementationType$/, ['class', 'expression', 'connector']],
  [/-listenerType$/, ['class', 'expression', 'script']],
  [/Parameter-\d+-type$/, ['list', 'map']],
  [/^mapDecisionResult$/, ['singleResult', 'collectEntries', 'resultList']],
  [/^calledElementType$/, ['cmmn']],
];

/** A template has fields of its own for these. */
const TEMPLATED_GROUPS = camunda('Implementation', 'Form');

const SETTINGS = 'ElementTemplates__CustomProperties';

const definition = ({ eventDefinitions }, type) => eventDefinitions?.find((one) => is(one, type));

/** Adapts the Camunda 7 properties panel: removes unsupported entries and adds this engine's own properties. */
class Panel {
  static $inject = ['injector', 'propertiesPanel', 'given', 'translate'];

  constructor(injector, propertiesPanel, given, t) {
    Object.assign(this, { injector, given, t });
    propertiesPanel.registerProvider(LAST, this);
  }

  getGroups(element) {
    return (groups) => {
      const template = this.injector.get('elementTemplates').get(element);
      const shown = groups
        .filter(({ id }) => !HIDDEN_GROUPS.includes(id) && !(template && TEMPLATED_GROUPS.includes(id)))
        .map((group) => ({ ...this.adapted(group, element, template), translate: this.t }));
      const own = this.ownProperties(element, template);
      const group = (id, label, entries) => ({ id, label: this.t(label), component: Group, entries, translate: this.t });
      const [settings, rules] = [own.filter((one) => one.setting), own.filter((one) => !one.setting)];
      const templated = shown.find(({ id }) => id === SETTINGS);
      templated?.entries.push(...settings);
      const added = [group(SETTINGS, 'Custom properties', templated ? [] : settings), group('office', 'own.office', rules)];
      const last = shown.findLastIndex(({ id }) => /^general|^ElementTemplates|Implementation$|Assignment$|Form$/.test(id));
      return shown.toSpliced(last + 1, 0, ...added.filter(({ entries }) => entries.length > 0));
    };
  }

  adapted(group, element, template) {
    const adapt = (entries) => entries.flatMap((one) => this.inPlaceOf(one, element, template));
    if (group.items) return { ...group, items: group.items.map((item) => ({ ...item, entries: adapt(item.entries ?? []) })) };
    const entries = adapt(group.entries ?? []);
    switch (group.id) {
      case 'CamundaPlatform__Form':
        return { ...group, entries: [this.reference(element, 'formRef', 'forms')] };
      case 'CamundaPlatform__Condition':
        return { ...group, entries: [this.condition(element), ...entries.filter(({ id }) => /^conditionVariable/.test(id))] };
      case 'timer':
        return { ...group, entries: [this.legalClock(element), ...entries] };
      default:
        return { ...group, entries };
    }
  }

  inPlaceOf(original, element, template) {
    const { id } = original;
    if (HIDDEN_ENTRIES.test(id)) return [];
    if (id === 'name' && this.given.names && is(element, 'names:Named')) return [original, this.translation(element)];
    if (original.property?.suggestions) return [this.suggested(original, original.property.suggestions)];
    if (id === 'candidateGroups') return template ? [] : [this.whose(element)];
    if (id === 'decisionRef') return [this.reference(element, id, 'decisions')];
    if (id === 'calledElement') return [this.attribute(element, id, { options: this.given.offers.processes })];
    if (/Parameter-\d+-scriptValue$/.test(id)) return [this.feel(element, id, original.script)];
    const [, refused] = UNSUPPORTED_OPTIONS.find(([ids]) => ids.test(id)) ?? [];
    return [refused ? without(original, refused) : original];
  }

  /** @param offer the name of a list of values, if any */
  suggested(original, offer) {
    return offer ? suggesting(original, this.given.offers[offer]) : original;
  }

  update(element, changes, target = element.businessObject) {
    this.injector.get('modeling').updateModdleProperties(element, target, changes);
  }

  /** A label and a hint by their key. */
  field(id, key, field) {
    return entry(id, { label: this.t(key), hint: this.given.words[`${key}.hint`], ...field });
  }

  attribute(element, name, field) {
    const set = (value) => this.update(element, { [name]: value });
    return this.field(name, `own.${name}`, { get: () => element.businessObject.get(name), set, ...field });
  }

  translation(element) {
    const set = (value) => this.update(element, { otherName: value ?? '' });
    return this.attribute(element, 'otherName', { get: () => otherName(element.businessObject), set });
  }

  /** A reference to one of the draft's forms or decisions, bound to the version deployed with the process. */
  reference(element, name, offer) {
    const none = name === 'decisionRef' ? '' : undefined; // otherwise the task would stop being a decision task
    const set = (key) => this.update(element, { [name]: key ?? none, [`${name}Binding`]: key && 'deployment' });
    return this.attribute(element, name, { options: this.given.offers[offer], set });
  }

  whose(element) {
    const task = element.businessObject;
    return this.field('whose', 'own.whose', {
      options: { [APPLICANT]: this.t('own.applicant'), ...this.given.offers.departments },
      get: () => task.assignee ?? task.candidateGroups,
      set: (who) => {
        const [assignee, candidateGroups] = who === APPLICANT ? [who] : [undefined, who];
        this.update(element, { assignee, candidateGroups, candidateUsers: undefined });
      },
    });
  }

  condition(element) {
    const event = definition(element.businessObject, 'bpmn:ConditionalEventDefinition');
    const [owner, name] = event ? [event, 'condition'] : [element.businessObject, 'conditionExpression'];
    return this.field('condition', 'own.condition', {
      lines: true,
      get: () => owner[name]?.body,
      set: (body) => {
        const language = /^\s*[$#]{/.test(body) ? undefined : 'feel';
        if (body && owner[name]) return this.update(element, { body, language, resource: undefined }, owner[name]);
        if (body && element.source?.businessObject.default === owner) this.update(element.source, { default: undefined });
        return this.update(element, { [name]: body && this.expression(owner, { body, language }) }, owner);
      },
    });
  }

  expression($parent, attributes) {
    return Object.assign(this.injector.get('bpmnFactory').create('bpmn:FormalExpression', attributes), { $parent });
  }

  feel(element, id, script) {
    const set = (value) => this.update(element, { value: value ?? '', scriptFormat: 'feel' }, script);
    return this.field(id, 'own.feel', { lines: true, get: () => script.value, set });
  }

  legalClock(element) {
    const timer = definition(element.businessObject, 'bpmn:TimerEventDefinition');
    const options = { '${promisedDue}': this.t('own.promisedDue'), '${statutoryDue}': this.t('own.statutoryDue') };
    return this.field('legalClock', 'own.legalClock', {
      options,
      get: () => Object.keys(options).find((due) => due === timer.timeDate?.body),
      set: (body) => {
        const timeDate = body && this.expression(timer, { body });
        this.update(element, { timeDate, timeDuration: undefined, timeCycle: undefined }, timer);
      },
    });
  }

  /** As extension-properties.json lists them. Those of one built-in task are its settings. */
  ownProperties(element, template) {
    const owner = element.businessObject.processRef ?? element.businessObject;
    const worked = definition(owner, 'bpmn:MessageEventDefinition') ?? owner;
    const templated = (name) => template?.properties.some(({ binding }) => binding.name === name);
    const fits = ({ on, when }) => isAny(owner, on) && Object.entries(when ?? {}).every(([name, value]) => worked.get(name) === value);
    return this.given.properties
      .filter((one) => !templated(one.name) && fits(one))
      .filter(({ name }, at, all) => all.findIndex((one) => one.name === name) === at)
      .map(({ name, choices, suggestions, pattern, when }) => {
        const field = this.field(`office-${name}`, `property.${name}`, {
          options: choices && this.given.offers[choices],
          get: () => property(owner, name)?.value,
          set: (value) => setProperty(this.injector, element, owner, name, value),
          validate: (value) => (value && pattern && !new RegExp(pattern).test(value) ? this.t('own.pattern') : undefined),
        });
        return { ...this.suggested(field, suggestions), setting: Boolean(when?.['camunda:delegateExpression']) };
      });
  }
}

export default { __init__: ['officePanel'], officePanel: ['type', Panel] };

import { isAny } from 'bpmn-js/lib/util/ModelUtil';
import { properties, property, setProperty } from './extension.js';
import insertion, { flowAfter } from './insertion.js';

const MENU = 'chancery-steps';
const TIMER = 'bpmn:TimerEventDefinition';
const CHANGE = 'commandStack.propertiesPanel.camunda.changeTemplate';

/** Element templates cannot bind a timer's date, so it is set here and chosen in the panel. */
const WAIT = 'org.chancery.wait';

/** Returns the templates in the user's language, with the draft's options filled in. */
export function filled({ templates, offers, words }, t) {
  const choices = (offer) => Object.entries(offers[offer]).map(([value, name]) => ({ value, name }));
  return templates.map((template) => ({
    ...template,
    name: t(template.name),
    description: t(`${template.name}.hint`),
    properties: template.properties.map((one) => ({
      ...one,
      ...(one.label && { label: t(one.label), description: words[`${one.label}.hint`] }),
      ...(one.choices && { choices: [{ value: '', name: t('<none>') }, ...choices(one.choices)] }),
    })),
  }));
}

const typeOf = ({ elementType, appliesTo }) => elementType?.value ?? appliesTo[0];
const timerOf = ({ businessObject }) => businessObject.eventDefinitions?.find(({ $type }) => $type === TIMER);
const ICONS = {
  'bpmn:BusinessRuleTask': 'business-rule',
  'bpmn:UserTask': 'user',
  'bpmn:SendTask': 'send',
  'bpmn:ServiceTask': 'service',
  'bpmn:IntermediateCatchEvent': 'intermediate-event-catch-timer',
};

/** A step's existing values replace the template's defaults. */
function keeping(step, template) {
  const kept = ({ type, binding, value }) => (type !== 'Hidden' && binding.type === 'property' && step.get(binding.name)) || value;
  return { ...template, properties: template.properties.map((one) => ({ ...one, value: kept(one) })) };
}

/** Offers the templates: for a new step, in the menu that changes a step's type, and from the panel. */
class TemplateMenu {
  static $inject = ['injector', 'eventBus', 'popupMenu', 'elementTemplates', 'translate'];

  constructor(injector, eventBus, popupMenu, templates, t) {
    Object.assign(this, { injector, popupMenu, templates, t });
    this.wanted = new WeakMap();
    popupMenu.registerProvider(MENU, { getPopupMenuEntries: () => this.offered });
    popupMenu.registerProvider('bpmn-replace', { getPopupMenuEntries: (element) => (others) => ({ ...this.toApply(element), ...others }) });
    eventBus.on('elementTemplates.select', ({ element }) => this.open(document.activeElement, this.toApply(element)));
    eventBus.on('commandStack.shape.create.postExecuted', ({ context: { shape } }) => {
      // The type is already set. Passing one would make the library replace the shape that is about to be connected.
      if (this.wanted.has(shape)) templates.applyTemplate(shape, { ...this.wanted.get(shape), elementType: undefined });
    });
    eventBus.on(`${CHANGE}.preExecute`, 2000, ({ context }) => void (context.had = properties(context.element.businessObject)));
    eventBus.on(`${CHANGE}.postExecuted`, ({ context }) => this.applied(context));
  }

  offerNew(button) {
    const gateway = {
      label: this.t('own.gateway'),
      description: this.t('own.gateway.hint'),
      className: 'bpmn-icon-gateway-xor',
      action: (event) => this.place(this.injector.get('elementFactory').createShape({ type: 'bpmn:ExclusiveGateway' }), event),
    };
    this.open(button, { gateway, ...this.entries(this.templates.getAll(), (template, event) => this.add(template, event)) });
  }

  toApply(element) {
    const fits = (template) => isAny(element, template.appliesTo) && (template.id !== WAIT || timerOf(element));
    const some = Array.isArray(element) ? [] : this.templates.getAll().filter(fits);
    return this.entries(some, (template) => this.templates.applyTemplate(element, keeping(element.businessObject, template)));
  }

  entries(templates, act) {
    return Object.fromEntries(
      templates.map((template) => [
        template.id,
        {
          label: template.name,
          description: template.description,
          className: `bpmn-icon-${ICONS[typeOf(template)]}`,
          action: (event) => act(template, event),
        },
      ]),
    );
  }

  open(button, entries) {
    const { left, bottom } = button.getBoundingClientRect();
    this.offered = entries;
    const root = this.injector.get('canvas').getRootElement();
    this.popupMenu.open(root, MENU, { x: left, y: bottom }, { title: this.t('own.step'), width: 340, search: true });
  }

  add(template, event) {
    const get = (name) => this.injector.get(name);
    const eventDefinitionType = template.id === WAIT ? TIMER : undefined;
    const shape = get('elementFactory').createShape({ type: typeOf(template), eventDefinitionType });
    shape.businessObject.name = template.name;
    const { names, otherWords, templates } = get('given');
    if (names) shape.businessObject.otherName = otherWords[templates.find(({ id }) => id === template.id).name];
    this.wanted.set(shape, template);
    this.place(shape, event);
  }

  /** Puts a new shape into the selected flow or after the selected step, or else where the pointer drops it. */
  place(shape, event) {
    const get = (name) => this.injector.get(name);
    const [selected] = get('selection').get();
    const source = selected?.labelTarget ?? selected;
    const flow = source && flowAfter(source);
    if (flow) {
      get('insertion').insert(shape, flow);
    } else if (source && isAny(source, ['bpmn:FlowNode']) && !isAny(source, ['bpmn:EndEvent'])) {
      get('autoPlace').append(source, shape);
    } else {
      get('create').start(event instanceof MouseEvent ? event : get('mouse').getLastMoveEvent(), shape);
    }
  }

  /** The library removes all properties that the template does not name, including a step's target. */
  applied({ element, had, oldTemplate, newTemplate }) {
    const owner = element.businessObject;
    for (const { name, value } of had) {
      const templated = oldTemplate?.properties.some(({ binding }) => binding.name === name);
      if (!templated && !property(owner, name)?.value) setProperty(this.injector, element, owner, name, value);
    }
    const timer = timerOf(element);
    if (newTemplate?.id === WAIT && timer) {
      const timeDate = this.injector.get('bpmnFactory').create('bpmn:FormalExpression', { body: '${promisedDue}' });
      timeDate.$parent = timer;
      this.injector.get('modeling').updateModdleProperties(element, timer, { timeDate, timeDuration: undefined, timeCycle: undefined });
    }
  }
}

export default { __depends__: [insertion], __init__: ['templateMenu'], templateMenu: ['type', TemplateMenu] };

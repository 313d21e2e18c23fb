const FIRST = 10_000;
const BEGINNINGS = ['shape.move', 'resize', 'bendpoint.move', 'connectionSegment.move', 'create', 'connect', 'global-connect'];

/** Read-only mode: elements can be selected and inspected, but no command is executed. */
function ReadOnly(eventBus, commandStack, directEditing, config) {
  commandStack.execute = () => {};
  directEditing.activate = () => false;
  eventBus.on([...BEGINNINGS.map((name) => `${name}.start`), 'contextPad.open.allowed', 'popupMenu.open.allowed'], FIRST, () => false);
  const fields = new MutationObserver(() => {
    config.parent.querySelectorAll('input, textarea').forEach((field) => (field.readOnly = true));
    config.parent.querySelectorAll("select, [type='checkbox']").forEach((field) => (field.disabled = true));
  });
  fields.observe(config.parent, { childList: true, subtree: true });
  eventBus.on('diagram.destroy', () => fields.disconnect());
}
ReadOnly.$inject = ['eventBus', 'commandStack', 'directEditing', 'config.propertiesPanel'];

export default { __init__: [ReadOnly] };

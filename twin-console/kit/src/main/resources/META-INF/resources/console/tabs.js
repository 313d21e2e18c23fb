// Arrow keys, Home and End select another tab of a TabPanel.
document.addEventListener('keydown', (event) => {
  const list = event.target.closest?.('.tab-list');
  if (!list || event.ctrlKey || event.altKey || event.metaKey || event.shiftKey) return;
  const tabs = [...list.querySelectorAll('[role=tab]:not([hidden])')];
  const at = tabs.indexOf(event.target);
  const to = { ArrowRight: at + 1, ArrowLeft: at - 1, Home: 0, End: -1 }[event.key];
  if (to === undefined) return;
  event.preventDefault();
  const tab = tabs.at(to % tabs.length);
  tab.focus();
  tab.click();
});

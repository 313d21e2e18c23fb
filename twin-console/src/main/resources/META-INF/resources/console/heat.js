// Puts the marks of figures.Heat on a chancery-diagram, once that is drawn.
window.chanceryHeat = async (diagram, marks) => {
  await diagram.drawn;
  if (!diagram.isConnected || !diagram.viewer) return;
  const canvas = diagram.viewer.get('canvas');
  // notes keep their size, so the smaller the diagram is drawn, the fewer have room (figures.css)
  const tell = (scale) => (diagram.dataset.zoom = scale < 0.25 ? 'far' : scale < 0.6 ? 'middle' : 'near');
  diagram.viewer.on('canvas.viewbox.changed', ({ viewbox }) => tell(viewbox.scale));
  tell(canvas.zoom());
  const elements = diagram.viewer.get('elementRegistry');
  // what lies in a subprocess that is folded, or was never drawn, is told by the table alone
  for (const { element, tone, notes } of marks.filter((mark) => elements.get(mark.element))) {
    canvas.addMarker(element, `tone-${tone}`);
    const html = document.createElement('div');
    html.className = 'heat-notes';
    for (const { tone, icon, text } of notes) {
      const note = html.appendChild(document.createElement('span'));
      note.className = `heat-note tone-${tone}`;
      note.textContent = text;
      if (icon) note.dataset.icon = icon;
    }
    // legible also while the whole diagram is in sight
    const position = { top: 0, left: elements.get(element).width / 2 };
    diagram.viewer.get('overlays').add(element, { position, scale: { min: 0.8 }, html });
  }
};

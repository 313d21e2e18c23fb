import { make } from './dom.js';

/** The toolbar above the canvas. Unlike the palette, it is fully keyboard accessible. */
export class Toolbar {
  constructor(board) {
    this.board = board;
    const { modeler, given, t } = board;
    const act = (action, options) => () => modeler.get('editorActions').trigger(action, options);
    const zoom = (factor) => () => this.canvas().zoom(this.canvas().zoom() * factor, 'auto');
    const editing = [
      this.button('step', (event) => modeler.get('templateMenu').offerNew(event.currentTarget)),
      this.button('undo', act('undo'), '↶'),
      this.button('redo', act('redo'), '↷'),
    ];
    const keys = t('own.keys.list').split('\n').map((line) => make('li', {}, line));
    this.simulate = this.button('simulate', () => (this.simulation ? this.endSimulation() : this.beginSimulation()));
    this.simulate.ariaPressed = 'false';
    const properties = this.button('properties', () => {
      board.properties.hidden = !board.properties.hidden;
      properties.ariaPressed = String(!board.properties.hidden);
    });
    properties.ariaPressed = 'true';
    this.bar = make(
      'div',
      { class: 'process-tools' },
      ...(given.editable ? editing : []),
      // The search closes at any click outside it, so it opens after this one.
      this.button('find', () => setTimeout(act('find'))),
      this.button('smaller', zoom(0.8), '−'),
      this.button('larger', zoom(1.25), '+'),
      this.button('whole', () => board.fit(this.canvas()), '⤢'),
      this.simulate,
      make('details', { class: 'edit-menu' }, make('summary', {}, t('own.keys')), make('div', {}, make('ul', {}, ...keys))),
      properties,
    );
    const showHistory = () => {
      editing[1].disabled = !modeler.get('commandStack').canUndo();
      editing[2].disabled = !modeler.get('commandStack').canRedo();
    };
    modeler.on('commandStack.changed', showHistory);
    showHistory();
  }

  button(name, act, sign) {
    const text = this.board.t(`own.${name}`);
    const named = sign ? { title: text, 'aria-label': text } : {};
    const button = make('button', { type: 'button', 'data-tool': name, ...named }, sign ?? text);
    button.addEventListener('click', act);
    return button;
  }

  canvas() {
    return (this.simulation?.viewer ?? this.board.modeler).get('canvas');
  }

  async beginSimulation() {
    this.simulate.disabled = true;
    try {
      const { Simulation } = await import('./simulation.js');
      this.board.endTyping();
      const { xml } = await this.board.modeler.saveXML();
      const box = this.canvas().viewbox();
      this.board.host.toggleAttribute('data-simulating', true);
      this.simulate.ariaPressed = 'true';
      this.simulation = new Simulation(this.board.host, this.board.t);
      await this.simulation.open(xml, box);
    } finally {
      this.simulate.disabled = false;
      this.simulate.focus();
    }
  }

  endSimulation() {
    this.simulation?.close();
    this.simulation = undefined;
    this.board.host.removeAttribute('data-simulating');
    this.simulate.ariaPressed = 'false';
  }
}

import NavigatedViewer from 'bpmn-js/lib/NavigatedViewer';
import tokens from 'bpmn-js-token-simulation/lib/viewer';
import tokensCss from 'bpmn-js-token-simulation/assets/css/bpmn-js-token-simulation.css?inline';
import { addStyle, COLOURS, make } from './page.js';
import { translateWithin } from './words.js';

addStyle(tokensCss);

/** The library's log and messages write names of elements into the page as HTML, and its colours are for daylight only. */
const LEFT_OUT = {
  log: ['value', { log() {}, toggle() {}, clear() {} }],
  notifications: ['value', { showNotification() {}, removeAll() {} }],
  neutralElementColors: ['value', null],
};

/**
 * Tokens that run through a copy of the diagram, by the library's idea of BPMN: no condition is evaluated and no engine
 * asked. A copy, since the library paints its colours into the model.
 */
export class Simulation {
  constructor(host, t) {
    const container = make('div', { class: 'process-canvas' });
    this.frame = make('div', { class: 'process-simulation' }, make('p', { role: 'status' }, t('own.simulation')), container);
    host.append(this.frame);
    this.viewer = new NavigatedViewer({
      container,
      bpmnRenderer: COLOURS,
      additionalModules: [tokens, LEFT_OUT, { translate: ['value', t] }],
    });
    this.changes = translateWithin(container, t, "[class*='bts-'][title]", '.bts-element-notification .bts-text');
  }

  async open(xml, { x, y, scale }) {
    await this.viewer.importXML(xml);
    const canvas = this.viewer.get('canvas');
    const { width, height } = canvas.getSize();
    canvas.viewbox({ x, y, width: width / scale, height: height / scale });
    this.viewer.get('toggleMode').toggleMode(true);
  }

  close() {
    this.changes.disconnect();
    this.viewer.get('toggleMode').toggleMode(false);
    this.viewer.destroy();
    this.frame.remove();
  }
}

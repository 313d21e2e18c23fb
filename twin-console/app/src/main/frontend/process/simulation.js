import NavigatedViewer from 'bpmn-js/lib/NavigatedViewer';
import tokens from 'bpmn-js-token-simulation/lib/viewer';
import tokensCss from 'bpmn-js-token-simulation/assets/css/bpmn-js-token-simulation.css?inline';
import { addStyle, COLOURS, make } from './dom.js';
import { translateWithin } from './translation.js';

addStyle(tokensCss);

/** The library's log and notifications insert element names as HTML, and its colours suit only the light theme. */
const LEFT_OUT = {
  log: ['value', { log() {}, toggle() {}, clear() {} }],
  notifications: ['value', { showNotification() {}, removeAll() {} }],
  neutralElementColors: ['value', null],
};

/**
 * Token simulation with the library's own BPMN semantics: it evaluates no conditions and does not use the engine. It
 * runs on a copy of the diagram, because the library writes its colours into the model.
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

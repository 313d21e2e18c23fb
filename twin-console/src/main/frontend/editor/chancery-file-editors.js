import { fileElement } from './file-element.js';

customElements.define(
  'chancery-process-editor',
  class extends fileElement(async () => (await import('../process/board.js')).Board) {
    /** The bpmn-js instance. */
    get modeler() {
      return this.board?.modeler;
    }
  },
);
customElements.define(
  'chancery-decision-editor',
  fileElement(async () => (await import('./decision-board.js')).DecisionBoard),
);
customElements.define(
  'chancery-form-editor',
  fileElement(async () => (await import('./form-board.js')).FormBoard),
);
customElements.define(
  'chancery-texts-editor',
  fileElement(async () => (await import('./texts-board.js')).TextsBoard),
);

import 'Frontend/editor/chancery-file-editors.js';
import 'Frontend/editor/file-element.js';
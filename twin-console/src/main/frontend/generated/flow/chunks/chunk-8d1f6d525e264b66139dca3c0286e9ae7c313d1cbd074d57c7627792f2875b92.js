import 'Frontend/form/chancery-form.js';
import 'Frontend/form/typed-input.js';
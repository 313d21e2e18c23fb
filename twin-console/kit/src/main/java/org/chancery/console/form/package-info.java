/** Service and task forms: localised form-js with an error summary, and the display of the entered values. */
package org.chancery.console.form;

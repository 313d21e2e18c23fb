/** Service and task forms: localised form-js with an error summary. */
package org.chancery.console.form;

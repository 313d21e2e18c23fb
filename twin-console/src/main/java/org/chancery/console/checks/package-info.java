/** What the checks say of a draft. */
package org.chancery.console.checks;

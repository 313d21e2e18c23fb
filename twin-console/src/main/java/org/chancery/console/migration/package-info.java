/** The versions under which cases run: suspending them, and taking their cases to a newer one. */
package org.chancery.console.migration;

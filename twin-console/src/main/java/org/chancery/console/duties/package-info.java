/** The organisation, substitutions, and handing a task over. */
package org.chancery.console.duties;

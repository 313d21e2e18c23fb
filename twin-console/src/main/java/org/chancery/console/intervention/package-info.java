/** One case, as a process operator changes it by hand. */
package org.chancery.console.intervention;

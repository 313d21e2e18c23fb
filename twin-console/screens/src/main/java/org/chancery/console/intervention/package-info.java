/** Views for a process operator's manual intervention in one case. */
package org.chancery.console.intervention;

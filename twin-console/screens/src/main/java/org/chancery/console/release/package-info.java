/** Views for proposing and approving releases, and for finding the version effective at a given time. */
package org.chancery.console.release;

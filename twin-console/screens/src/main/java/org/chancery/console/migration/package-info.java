/** Views for suspending versions and migrating their cases to a newer one. */
package org.chancery.console.migration;

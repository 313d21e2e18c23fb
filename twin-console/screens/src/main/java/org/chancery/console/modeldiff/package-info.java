/** Views of the differences between two revisions of a service, as a list and side by side. */
package org.chancery.console.modeldiff;

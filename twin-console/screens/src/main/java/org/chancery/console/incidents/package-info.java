/** Views of incidents, grouped by cause. */
package org.chancery.console.incidents;

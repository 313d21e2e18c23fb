/** How a case stands in time and what it waits for, as the screens of cases and tasks show it. */
package org.chancery.console.clock;

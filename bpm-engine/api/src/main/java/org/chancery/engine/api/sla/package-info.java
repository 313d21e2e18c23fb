/** Legal clocks, deadlines and calendars. */
package org.chancery.engine.api.sla;

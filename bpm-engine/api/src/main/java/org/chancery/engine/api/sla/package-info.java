/** Legal clocks, deadlines and calendars. */
@NullMarked
package org.chancery.engine.api.sla;

import org.jspecify.annotations.NullMarked;

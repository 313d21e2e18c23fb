/** The schedules of timer events. */
package org.chancery.engine.model.timer;

/** Replaces Operaton's timers and joins where they differ from BPMN 2.0 or ignore the office's time zone. */
package org.chancery.engine.flow;

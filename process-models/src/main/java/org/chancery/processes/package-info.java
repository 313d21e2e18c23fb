/** The public services, one package each: model, decisions, forms, messages, task handlers and scenarios. */
package org.chancery.processes;

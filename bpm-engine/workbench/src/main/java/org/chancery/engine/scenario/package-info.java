/** The scenario language and its runner, shared by the console and the service tests (ADR 0043). */
package org.chancery.engine.scenario;

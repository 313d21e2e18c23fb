/** The language of scenarios, and their one runner: for the screen and for the tests of services (ADR 0043). */
package org.chancery.engine.scenario;

/** Connects registers to the web application. */
package org.chancery.features.registers.console;

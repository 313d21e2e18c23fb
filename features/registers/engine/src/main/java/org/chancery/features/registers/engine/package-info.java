/** Stores registers, and connects them to deployments, task templates and scenarios. */
package org.chancery.features.registers.engine;

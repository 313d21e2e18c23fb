/** Verifiable registers: the services that screens and APIs call. */
package org.chancery.features.registers;

/** A witness's rules for registers. They share no code with the engine's, so that one mistake cannot hide another. */
package org.chancery.features.registers.conformance;

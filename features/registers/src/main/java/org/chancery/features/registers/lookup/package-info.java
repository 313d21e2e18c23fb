/** Offers the entries of registers in forms. */
package org.chancery.features.registers.lookup;

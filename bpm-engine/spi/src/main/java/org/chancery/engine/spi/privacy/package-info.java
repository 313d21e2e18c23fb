/** Subject keys, personal values, and texts that must not identify a person. */
package org.chancery.engine.spi.privacy;

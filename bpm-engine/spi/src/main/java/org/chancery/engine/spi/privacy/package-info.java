/** Subject keys, personal values, and texts that must not identify a person. */
@NullMarked
package org.chancery.engine.spi.privacy;

import org.jspecify.annotations.NullMarked;

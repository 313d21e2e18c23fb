/** The letters and certificates that cases issue, and their sealed files. */
@NullMarked
package org.chancery.engine.api.printing;

import org.jspecify.annotations.NullMarked;

/** An operator's interventions in running cases. */
@NullMarked
package org.chancery.engine.api.admin;

import org.jspecify.annotations.NullMarked;

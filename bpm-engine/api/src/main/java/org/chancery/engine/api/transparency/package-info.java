/** What anyone may learn about cases and services without signing in. */
@NullMarked
package org.chancery.engine.api.transparency;

import org.jspecify.annotations.NullMarked;
